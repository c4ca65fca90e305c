// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.KafkaRecordCommits;
import io.camelredlock.component.fixture.KafkaBroker;
import org.apache.camel.component.kafka.KafkaComponent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The findings about our factories of Kafka commits. Each route that a test does not expect is a control. */
@Tag("camel-contract")
final class KafkaFactoryFindingsTest extends RoutesAtRest {

    private static final String GROUP = "?groupId=billing&breakOnFirstError=true&";
    private static final String MANUAL = GROUP + "autoCommitEnable=false&allowManualCommit=true";
    private static final String NEW = MANUAL + "&kafkaManualCommitFactory=#class:" + KafkaRecordCommits.class.getName();

    @Test
    void ourFactoriesCommitNoBatches() throws Exception {
        KafkaComponent batches = new KafkaComponent();
        batches.getConfiguration().setBatching(true);
        member.context.addComponent("batches", batches);
        KafkaComponent preset = new KafkaComponent();
        preset.setKafkaManualCommitFactory(new KafkaRecordCommits());
        member.context.addComponent("preset", preset);

        assertThat(findingsOf(r -> {
                    led(r, "master", "kafka:a" + NEW + "&batching=true");
                    r.from("kafka:c" + NEW + "&batching=true")
                            .routeId("unclustered")
                            .log("works");
                    led(r, "component-batches", "batches:d" + NEW);
                    led(r, "component-commits", "preset:e" + MANUAL + "&batching=true");

                    led(r, "single-records", "batches:f" + NEW + "&batching=false");
                    led(r, "route-commits", "preset:g" + GROUP + KafkaBroker.ROUTE_COMMITS + "&batching=true");
                    r.from("preset:h?batching=true").log("commits automatically");
                }))
                .containsExactly(
                        "component-batches:kafka-batch-uncommitted",
                        "component-commits:kafka-batch-uncommitted",
                        "master:kafka-batch-uncommitted",
                        "unclustered:kafka-batch-uncommitted");
    }
}
