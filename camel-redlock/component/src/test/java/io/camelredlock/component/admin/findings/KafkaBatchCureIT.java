// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.TestMember;
import java.nio.file.Path;
import java.util.List;
import org.apache.camel.Exchange;
import org.apache.camel.component.kafka.KafkaComponent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our factory meets a component with {@code batching=true}. {@code KafkaBatchesIT} runs the other cure. */
@Tag("slow")
@Tag("scenario")
final class KafkaBatchCureIT extends CuredMembers {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNextLeaderRepeatsTheTopicUnlessItTakesSingleRecords(boolean isCured, @TempDir Path folder)
            throws Exception {
        try (KafkaBroker broker = new KafkaBroker(folder)) {
            broker.create(List.of("orders"));
            broker.send("orders", 0, "1");
            broker.send("orders", 0, "2");
            for (TestMember member : List.of(a, b)) {
                member.context
                        .getComponent("kafka", KafkaComponent.class)
                        .getConfiguration()
                        .setBatching(true);
            }
            startBoth(r -> r.from("master:orders:kafka:orders?groupId=billing&autoOffsetReset=earliest&maxPollRecords=2"
                            + "&breakOnFirstError=true&brokers=" + broker.address + "&" + KafkaBroker.COMMITS_ITSELF
                            + (isCured ? "&batching=false" : ""))
                    .routeId("work")
                    .process(this::storeRecords));
            assertThat(Findings.of(a.context).contains("work:kafka-batch-uncommitted"))
                    .isNotEqualTo(isCured);
            awaitEntry("2");

            end("stop");
            broker.send("orders", 0, "3");
            broker.send("orders", 0, "4");

            awaitEntry("4");
            assertThat(String.join(",", journal.entries())).isEqualTo(isCured ? "1,2,3,4" : "1,2,1,2,3,4");
            b.close();
        }
    }

    private void storeRecords(Exchange received) {
        List<?> records = received.getMessage().getBody() instanceof List<?> batch ? batch : List.of(received);
        records.forEach(each -> store((Exchange) each));
    }
}
