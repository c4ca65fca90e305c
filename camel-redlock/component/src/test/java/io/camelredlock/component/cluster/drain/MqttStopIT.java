// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.fixture.Mosquitto;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.spi.RoutePolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An MQTT subscriber behind {@code master:} finishes its running message at an orderly change, without any option. */
@Tag("camel-contract")
final class MqttStopIT extends LeavingLeader {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"paho, resign", "paho-mqtt5, stop"})
    void theRunningMessageFinishes(String scheme, String how) throws Exception {
        changeAmidAMessage(scheme, how, List.of());

        assertThat(journal.entries()).containsSubsequence("work ends", "saves");
    }

    @Test
    void aPolicyForTheTokenKeepsThatDefault() throws Exception {
        changeAmidAMessage("paho", "resign", List.of(new RedlockLeadershipPolicy()));

        assertThat(journal.entries()).containsSubsequence("work ends", "saves");
    }

    @Test
    void theOptionTurnsItOff() throws Exception {
        RedlockLeadershipPolicy policy = new RedlockLeadershipPolicy();
        policy.setStopConsumerFirst(false);

        changeAmidAMessage("paho", "resign", List.of(policy));

        assertThat(journal.entries()).contains("work ends").doesNotContain("saves");
    }

    private void changeAmidAMessage(String scheme, String how, List<RoutePolicy> policies) throws Exception {
        assumeTrue(Mosquitto.binary().isPresent(), "Mosquitto is not installed");
        try (Mosquitto broker = new Mosquitto(folder)) {
            start(r -> r.from("master:orders:" + scheme + ":readings?qos=1&brokerUrl=" + broker.url())
                    .routeId("work")
                    .routePolicy(policies.toArray(RoutePolicy[]::new))
                    .process(journal.workUntil(workMayEnd, "work"))
                    .process(journal.step("saves")));
            await("the subscription").until(() -> {
                broker.publish("readings", 1);
                return journal.has("work begins");
            });

            CompletableFuture<Void> end = beginToEnd(how);
            await("the stop of the consumer").until(() -> !a.consumes("work"));
            assertThatItKeepsTheLease();
            workMayEnd.countDown();

            assertThat(end).succeedsWithin(PATIENCE);
            awaitEndOfLease();
        }
    }
}
