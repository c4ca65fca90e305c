// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.util.StopWatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stopping context drains and releases each namespace separately. */
final class StoppingContextIT extends TwoMembers {

    @Test
    void eachNamespaceDrainsSeparately() throws Exception {
        a.route(timer("orders", journal.workUntil(workMayEnd, "a")))
                .route(timer("bills", journal.step("a bills")))
                .start();
        await().until(() -> journal.has("a begins") && journal.has("a bills"));
        b.route(timer("orders", journal.step("b")))
                .route(timer("bills", journal.step("b bills")))
                .start();

        CompletableFuture<Void> stop = CompletableFuture.runAsync(a::close);

        await().until(() -> journal.has("b bills"));
        assertThat(journal.has("a ends")).isFalse();
        workMayEnd.countDown();
        stop.join();
        await().until(() -> journal.has("b"));
        assertThat(journal.entries()).containsSubsequence("a begins", "a ends", "b");
    }

    @Test
    void inflightExchangesComplete() throws Exception {
        a.route(new RouteBuilder() {
                    @Override
                    public void configure() {
                        from("master:orders:timer:orders?delay=0&period=20")
                                .process(journal.workUntil(workMayEnd, "a"))
                                .process(journal.step("a's next step"));
                    }
                })
                .start();
        await().until(() -> journal.has("a begins"));

        CompletableFuture<Void> stop = CompletableFuture.runAsync(a::close);
        await().pollDelay(Duration.ofMillis(500)).until(() -> true);
        workMayEnd.countDown();
        stop.join();

        assertThat(journal.entries()).containsSubsequence("a begins", "a ends", "a's next step");
    }

    @Test
    @Tag("slow")
    void aStopTakesOneShutdownTimeout() throws Exception {
        a.context.getShutdownStrategy().setTimeout(8);
        a.route(timer("orders", journal.workUntil(workMayEnd, "a"))).start();
        await().until(() -> journal.has("a begins"));
        StopWatch stopping = new StopWatch();

        a.close();

        assertThat(stopping.taken()).isBetween(5_000L, 15_000L);
        assertThat(a.context.getShutdownStrategy().getTimeout())
                .as("for the next start")
                .isEqualTo(8);
        assertThat(a.context.getShutdownStrategy().getTimeUnit()).isEqualTo(TimeUnit.SECONDS);
    }

    private static RouteBuilder timer(String namespace, Processor step) {
        return TestRoutes.master(namespace, namespace, step);
    }
}
