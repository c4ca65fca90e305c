// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.LeavingLeader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.Exchange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Camel counts an item nowhere between a queue and its route, so a change of leader can fail it. The manual's advice
 * saves it.
 */
@Tag("slow")
@Tag("camel-contract")
final class ItemLeavingQueueIT extends LeavingLeader {

    private static final String QUEUE = "seda:items?queue=#stalling";

    private final CompletableFuture<Exchange> taken = new CompletableFuture<>();

    @ParameterizedTest
    @ValueSource(strings = {"stop", "suspend", "disable"})
    void behindMasterTheItemIsOverlookedAndFails(String how) throws Exception {
        Exchange item = stallItem(QUEUE, "master:orders:" + QUEUE);

        end(how);
        awaitEndOfLease();
        workMayEnd.countDown();

        await("the failure of the item").until(item::isFailed);
        assertThat(item.getException()).isInstanceOf(RejectedExecutionException.class);
        assertThat(journal.entries()).doesNotContain("saves");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "suspend", "disable"})
    void aWaitingSenderKeepsTheLeaseUntilTheItemIsDone(String how) throws Exception {
        stallItem(QUEUE + "&waitForTaskToComplete=Always&timeout=0", QUEUE);

        CompletableFuture<Void> end = beginToEnd(how);
        await("the closed input").until(() -> !a.consumes("work"));
        assertThatItKeepsTheLease();
        workMayEnd.countDown();

        awaitEndOfLease();
        assertThat(journal.entries()).startsWith("saves");
        assertThat(end).succeedsWithin(PATIENCE);
    }

    private Exchange stallItem(String target, String source) throws Exception {
        a.context.getRegistry().bind("stalling", new StallingQueue());
        AtomicBoolean hasItem = new AtomicBoolean();
        start(r -> {
            r.from("master:orders:timer:item?delay=0&period=100")
                    .routeId("work")
                    .filter(tick -> hasItem.getAndSet(false))
                    .to(target);
            r.from(source).routeId("queue").process(journal.step("saves"));
        });
        // See src-docs/internals/corner-cases.md#releases-of-camel.
        await("the queue").until(() -> source.equals(QUEUE) || a.consumes("queue"));
        hasItem.set(true);
        return taken.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    /** Holds up the thread that has just taken an item, as a busy machine may. */
    @SuppressWarnings("serial")
    private final class StallingQueue extends LinkedBlockingQueue<Exchange> {
        @Override
        public Exchange poll(long timeout, TimeUnit unit) throws InterruptedException {
            Exchange item = super.poll(timeout, unit);
            if (item != null) {
                taken.complete(item);
                hang();
            }
            return item;
        }
    }
}
