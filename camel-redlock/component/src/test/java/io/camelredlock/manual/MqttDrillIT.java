// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.component.fixture.Mosquitto;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.LeaderChangeDrill.Fault;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.camel.Processor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Drills the MQTT subscribers of the manual on a Mosquitto with default settings. They may repeat a message, but miss
 * none.
 */
@Tag("slow")
final class MqttDrillIT {

    private final List<Integer> stored = new CopyOnWriteArrayList<>();
    private int members;

    @TempDir
    Path folder;

    @Test
    void mqtt5MissesNothing() throws Exception {
        drill(MqttSample.MQTT_5);
    }

    @Tag("lengthy")
    @Test
    void mqtt3MissesNothing() throws Exception {
        drill(MqttSample.MQTT_3);
    }

    private void drill(MqttSample sample) throws Exception {
        assumeTrue(Mosquitto.binary().isPresent(), "needs mosquitto");
        try (Mosquitto broker = new Mosquitto(folder)) {
            new LeaderChangeDrill(
                            nodes -> start(sample.addTo(TestMember.of(nodes, "member-" + members++), broker)),
                            item -> broker.publish("readings", item),
                            () -> stored)
                    .tolerate(Fault.REPEATED)
                    .run();
        }
    }

    private LeaderChangeDrill.Member start(TestMember member) throws Exception {
        member.context.getRegistry().bind("check", (Processor)
                exchange -> Thread.sleep(30)); // work for a change to meet
        member.context.getRegistry().bind("store", (Processor)
                exchange -> stored.add(Integer.valueOf(exchange.getMessage().getBody(String.class))));
        return new LeaderChangeDrill.Member(member.start().context);
    }
}
