// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A record whose lock is in doubt keeps its consumer waiting, and is committed only after its last step. */
@Tag("slow")
@Tag("scenario")
final class KafkaDoubtIT {

    private final Journal journal = new Journal();
    private final CompletableFuture<Lease> first = new CompletableFuture<>();
    private final CompletableFuture<?> stepMayEnd = new CompletableFuture<>();

    @ParameterizedTest
    @CsvSource({"false, '[read 1, done 1, read 2, done 2]'", "true, '[read 1, read 1, done 1, read 2, done 2]'"})
    void aRecordComesAgainOnlyIfARivalHasHeldItsLock(boolean isOvertaken, String steps, @TempDir Path folder)
            throws Exception {
        try (KafkaBroker kafka = new KafkaBroker(folder);
                RedisNodes nodes = RedisNodes.start(1);
                CutOffMember member = new CutOffMember(nodes)) {
            kafka.create(List.of("orders"));
            kafka.send("orders", "1");
            kafka.send("orders", "2");
            member.locks.start(orders(kafka));
            await().until(first::isDone);

            member.link.cut();
            await().until(LeaseWatch.of(first.join())::isInDoubt);
            stepMayEnd.complete(null);
            if (isOvertaken) {
                member.overtake(List.of("account"));
            }
            await().during(Duration.ofSeconds(2)).until(() -> kafka.committed("g") == 0);
            member.link.heal();

            await().until(() -> kafka.committed("g") == 2);
            assertThat(journal.entries()).hasToString(steps);
        }
    }

    private RouteBuilder orders(KafkaBroker kafka) {
        return TestRoutes.of(r -> r.from(
                        "kafka:orders?groupId=g&autoOffsetReset=earliest&breakOnFirstError=true&brokers="
                                + kafka.address + "&" + KafkaBroker.COMMITS_ITSELF)
                .to("redlock:account")
                .process(order -> {
                    journal.write("read " + order.getMessage().getBody());
                    first.complete(order.getProperty(RedlockConstants.LEASE, Lease.class));
                    stepMayEnd.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                })
                .process(order -> journal.write("done " + order.getMessage().getBody())));
    }
}
