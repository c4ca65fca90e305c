// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.SplitDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A parallel part that shares its unit of work, and still runs when the whole has completed. */
@Tag("camel-contract")
@Tag("slow")
final class LatePartsIT extends OneLockContext {

    private final String name = UUID.randomUUID().toString();
    private final CountDownLatch partWaits = new CountDownLatch(1);
    private final CountDownLatch badPartWaits = new CountDownLatch(1);
    private final Processor pause = exchange -> {
        partWaits.countDown();
        workMayEnd.await();
    };

    @ParameterizedTest(name = "{0}, {1}, taken {2} the end of the whole")
    @CsvSource({
        "split, lock, after", "split, lock, before", "split, permit, after", "split, policy, before",
                "split, key, after",
        "split, key, before", "split, queued, after", "split, nested, after", "split, nested, before",
                "split, loop, after",
        "timeout, lock, after", "timeout, key, before", "multicast, lock, after", "handler, lock, after",
                "recipientList, lock, after"
    })
    void aLeaseLastsAsLongAsItsPart(String shape, String feature, String moment) throws Exception {
        Processor none = exchange -> {};
        startRoutes(r -> {
            addShapes(r);
            addFeatures(r);
            r.from("direct:bad")
                    .process(exchange -> badPartWaits.countDown())
                    .process(exchange -> partWaits.await())
                    .throwException(new IOException("a bad line"));
            // The parts share one stack of routes, and Camel fails a split if another part's route is on top of it.
            r.from("direct:late")
                    .process(feature.equals("nested") ? exchange -> badPartWaits.await() : none)
                    .process(moment.equals("after") ? pause : none)
                    .to("direct:" + feature);
            r.from("direct:work")
                    .process(moment.equals("before") ? pause : none)
                    .process(exchange -> locks.journal.write("leases: " + leases()));
        });

        Exchange whole = locks.send("direct:" + shape);
        assertThat(whole.isFailed()).isEqualTo(!shape.equals("timeout"));
        assertThat(partWaits.getCount())
                .as("the late part has not paused, and the whole has failed with %s", whole.getException())
                .isZero();
        workMayEnd.countDown();

        await("the late part's work").until(() -> !locks.journal.entries().isEmpty());
        await("the release").until(() -> leases() == 0);
        assertThat(locks.journal.entries()).containsExactly("leases: 1");
        assertThat(locks.send("direct:" + feature).getException()).isNull();
        if (feature.equals("key")) {
            assertThat(locks.journal.entries())
                    .as("only a failed batch repeats its parts")
                    .hasSize(whole.isFailed() ? 2 : 1);
        }
    }

    @Test
    void aRecipientThatGetsItsLockLateReleasesIt() throws Exception {
        Lease other = locks.heldByOther(name);
        startRoutes(r -> r.from("direct:in")
                .recipientList(r.constant("redlock:" + name))
                .parallelProcessing()
                .shareUnitOfWork()
                .timeout(1_000));
        locks.send("direct:in");
        await().until(() -> locks.component().redlock().waiters() == 1);

        other.close();

        await().during(Duration.ofMillis(500))
                .until(() -> locks.component().redlock().waiters() == 0 && leases() == 0);
    }

    private int leases() {
        return locks.component().redlock().leases();
    }

    private void addShapes(RouteBuilder r) {
        split(r, "split", "bad", "late").stopOnException().toD("direct:${body}");
        split(r, "timeout", "late").timeout(1_000).to("direct:late").end().process(exchange -> partWaits.await());
        r.from("direct:handler")
                .onException(IllegalStateException.class)
                .multicast()
                .parallelProcessing()
                .shareUnitOfWork()
                .stopOnException()
                .to("direct:bad", "direct:late")
                .end()
                .end()
                .throwException(new IllegalStateException("a fault"));
        r.from("direct:multicast")
                .multicast()
                .parallelProcessing()
                .shareUnitOfWork()
                .stopOnException()
                .to("direct:bad", "direct:late");
        r.from("direct:recipientList")
                .recipientList(r.constant("direct:bad,direct:late"))
                .parallelProcessing()
                .shareUnitOfWork()
                .stopOnException();
    }

    private void addFeatures(RouteBuilder r) {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource(name);
        r.from("direct:lock").removeProperties("*").to("direct:acquire").to("direct:work");
        r.from("direct:acquire").to("redlock:" + name);
        r.from("direct:permit").to("redlock:" + name + "?permits=2").to("direct:work");
        r.from("direct:policy").policy(policy).to("direct:work");
        r.from("direct:key")
                .idempotentConsumer(r.constant(name), new RedlockIdempotentRepository("orders"))
                .to("direct:work");
        r.from("direct:queued").to("direct:acquire").to("seda:work?waitForTaskToComplete=Never");
        r.from("seda:work?pollTimeout=50").delay(200).to("direct:work");
        r.from("direct:loop").loop(2).copy().to("direct:acquire").end().to("direct:work");
        split(r, "nested", "inner").to("direct:acquire").end().to("direct:work");
    }

    private static SplitDefinition split(RouteBuilder r, String route, String... parts) {
        return r.from("direct:" + route)
                .split(r.constant(List.of(parts)))
                .parallelProcessing()
                .shareUnitOfWork();
    }
}
