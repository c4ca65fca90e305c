// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Release;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.services.SystemEnvironment;
import io.camelredlock.core.spi.Environment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;

/** The threads that deliver an engine's results. */
class UserCallbacksTest {

    private static final Duration ENOUGH = Duration.ofMillis(100);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Redlock redlock = cluster.member("me").redlock();
    private final Deque<Runnable> tasks = new ArrayDeque<>();

    @Test
    void resultsArriveOnTheGivenExecutor() {
        CompletableFuture<Optional<Lease>> acquiring = redlock.acquireAsync(redlock.request("orders"), tasks::add);
        cluster.pass(ENOUGH);
        assertThat(acquiring).isNotDone();

        tasks.remove().run();
        assertThat(acquiring).isDone();
        CompletionStage<Release> releasing = acquiring.join().orElseThrow().releaseAsync(tasks::add);
        cluster.pass(ENOUGH);
        assertThat(releasing.toCompletableFuture()).isNotDone();

        tasks.remove().run();
        assertThat(releasing.toCompletableFuture()).isCompletedWithValue(Release.RELEASED);
        assertThat(tasks).isEmpty();
    }

    @Test
    void aLeaseCancelledBeforeDeliveryIsReleased() {
        CompletableFuture<Optional<Lease>> acquiring = redlock.acquireAsync(redlock.request("orders"), tasks::add);
        cluster.pass(ENOUGH);
        acquiring.cancel(true);

        tasks.forEach(Runnable::run);
        cluster.pass(ENOUGH);

        assertThat(cluster.holders("orders")).isZero();
    }

    @Test
    void resultsArriveAfterTheExecutorShutDown() {
        CompletableFuture<Optional<Lease>> acquiring = redlock.acquireAsync(redlock.request("orders"), task -> {
            throw new RejectedExecutionException("shut down");
        });

        assertThat(cluster.await(acquiring)).isPresent();
    }

    @Test
    void anUndeliverableLeaseIsReleased() {
        CompletableFuture<Optional<Lease>> acquiring = redlock.acquireAsync(redlock.request("orders"), task -> {
            throw new OutOfMemoryError("unable to create native thread");
        });
        cluster.pass(ENOUGH);

        assertThat(acquiring).isCompletedExceptionally();
        assertThat(cluster.holders("orders")).isZero();
    }

    @Test
    void releasesAnAdoptedLeaseThatNobodyWaitsFor() {
        Lease given =
                cluster.await(redlock.acquireAsync(redlock.request("orders"))).orElseThrow();
        String handover = cluster.await(given.handoverAsync(Duration.ofSeconds(3)));

        redlock.adoptAsync(handover, request -> request.autoExtend(true)).cancel(true);
        cluster.pass(ENOUGH);

        assertThat(cluster.holders("orders")).isZero();
    }

    @Test
    void stagesFailWithTheExceptionThatIsDocumented() {
        Lease lease =
                cluster.await(redlock.acquireAsync(redlock.request("orders"))).orElseThrow();
        cluster.await(lease.releaseAsync());
        List<Throwable> failures = new ArrayList<>();

        lease.extendAsync(Duration.ofSeconds(1)).whenComplete((left, failure) -> failures.add(failure));
        lease.handoverAsync(Duration.ofSeconds(1)).whenComplete((text, failure) -> failures.add(failure));
        cluster.pass(ENOUGH);

        assertThat(failures).hasSize(2).hasOnlyElementsOfType(LeaseLostException.class);
    }

    /** User code must block neither a node nor the timers. */
    @Test
    void aFullExecutorFallsBackToANewThread() {
        List<Runnable> threads = new ArrayList<>();
        ThreadFactory factory = task -> {
            threads.add(task);
            return new Thread(() -> {});
        };
        Environment environment = SystemEnvironment.create(factory, task -> {
            throw new RejectedExecutionException("the queue is full");
        });
        threads.clear();
        Runnable theirs = () -> {};

        environment.callbacks().execute(theirs);

        assertThat(threads).containsExactly(theirs);
        environment.whenClosed().run();
    }
}
