// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ForwardingNode;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Node;
import io.camelredlock.core.spi.NodeListener;
import io.camelredlock.core.spi.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/**
 * Runs blocking code of a worker beside a rival, with the default durations and in virtual time. That time passes only
 * while the worker's thread waits. The model is not thread-safe, so that thread reaches it through a queue.
 */
abstract class BlockingScene {

    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final ModelCluster cluster = new ModelCluster(1, Takeover.GUARDED);
    private final Queue<Runnable> toModel = new ConcurrentLinkedQueue<>();
    private final ModelNode link;
    private final ModelCluster.Member rival;
    private volatile boolean isTimeStopped;
    private volatile @Nullable Throwable failure;

    final Redlock redlock;

    BlockingScene() {
        cluster.servers().getFirst().longest(RedlockOptions.LONGEST_MIXED_TTL);
        RedlockOptions options = RedlockOptions.builder()
                .memberId("worker")
                .takeover(Takeover.GUARDED)
                .build();
        link = new ModelNode(
                cluster.time(),
                new ClientClock(cluster.time(), 1),
                cluster.servers().getFirst());
        link.checkEvery(options.maxTtl().dividedBy(4));
        redlock = new Redlock(
                List.of(new QueuedNode()),
                options,
                new Environment(cluster.time(), this::schedule, Runnable::run, new Random(1), () -> {}));
        rival = cluster.member("rival", RedlockOptions.builder());
    }

    private final class QueuedNode implements ForwardingNode {

        @Override
        public Node link() {
            return link;
        }

        /** The engine knows only this node, and not the link behind it. */
        @Override
        public void start(NodeListener engine) {
            link.start(new NodeListener() {
                @Override
                public void available(Node node) {
                    engine.available(QueuedNode.this);
                }

                @Override
                public void released(Node node, Resource resource) {
                    engine.released(QueuedNode.this, resource);
                }

                @Override
                public void watching(Node node, Resource resource) {
                    engine.watching(QueuedNode.this, resource);
                }

                @Override
                public void observed(Node node, Evidence evidence) {
                    engine.observed(QueuedNode.this, evidence);
                }
            });
        }

        @Override
        public Optional<Answer> submit(Call call) {
            toModel.add(() -> link.submit(call).ifPresent(call::answer));
            return Optional.empty();
        }

        @Override
        public void watch(Resource resource) {
            toModel.add(() -> link.watch(resource));
        }

        @Override
        public void unwatch(Resource resource) {
            toModel.add(() -> link.unwatch(resource));
        }

        @Override
        public void close() {
            toModel.add(link::close);
        }
    }

    private Scheduler.Timer schedule(Runnable task, long delayNanos) {
        AtomicBoolean isDue = new AtomicBoolean(true);
        Runnable unlessCancelled = () -> {
            if (isDue.get()) {
                task.run();
            }
        };
        toModel.add(() -> cluster.time().schedule(unlessCancelled, delayNanos));
        return () -> isDue.set(false);
    }

    /** Runs the code as the worker, and throws what it throws. */
    void play(Executable code) throws Throwable {
        Thread worker = Thread.ofPlatform().name("worker").daemon().start(() -> {
            try {
                pass(30);
                code.execute();
            } catch (Throwable thrown) {
                failure = thrown;
            }
        });
        cluster.time().afterEach(() -> settle(worker));
        long end = cluster.time().nanos() + LONGEST.toNanos();
        for (settle(worker); worker.isAlive(); cluster.pass(Duration.ofMillis(100))) {
            assertThat(cluster.time().nanos()).as("the worker has ended").isLessThan(end);
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void settle(Thread worker) {
        while (true) {
            while (worker.isAlive() && !(waitsForEvent(worker) && !isTimeStopped && waitsForEvent(worker))) {
                LockSupport.parkNanos(20_000);
            }
            Runnable next = toModel.poll();
            if (next == null) {
                return;
            }
            next.run();
        }
    }

    private static boolean waitsForEvent(Thread worker) {
        return LockSupport.getBlocker(worker) instanceof ForkJoinPool.ManagedBlocker blocker
                && !blocker.isReleasable()
                && !worker.isInterrupted();
    }

    /** Lets no virtual time pass during code whose wait ends in real time. */
    void inNoTime(Runnable code) {
        isTimeStopped = true;
        try {
            code.run();
        } finally {
            isTimeStopped = false;
        }
    }

    /** Runs the event on the thread of the model, after this time. */
    void after(int seconds, Runnable event) {
        schedule(event, Duration.ofSeconds(seconds).toNanos());
    }

    /** Lets the worker wait. */
    void pass(int seconds) {
        CompletableFuture<?> over = new CompletableFuture<>();
        after(seconds, () -> over.complete(null));
        over.join();
    }

    /** The virtual time in seconds. */
    double now() {
        return cluster.time().nanos() / 1e9;
    }

    /** Cuts the worker off from Redis, from now on for this time. */
    void cutOffFor(int seconds) {
        after(0, () -> link.down(true));
        after(seconds, () -> link.down(false));
    }

    /** Fails the worker's commands for one name, from now on for this time. */
    void refuseFor(int seconds, String name) {
        after(0, () -> link.refuse(command -> command.resources().contains(Resource.lock(name))));
        after(seconds, () -> link.refuse(_ -> false));
    }

    /** Restarts Redis without its data. This mode has no roll call, so that ends every lease. */
    void restartEmpty() {
        List<ModelNode> links = List.of(link, rival.link(0));
        after(0, () -> {
            links.forEach(each -> each.down(true));
            cluster.servers().getFirst().forget();
        });
        after(1, () -> links.forEach(each -> each.down(false)));
    }

    /** Lets the rival wait for the resources of the request. */
    @SuppressWarnings("FutureReturnValueIgnored") // The test looks at the result.
    CompletableFuture<Lease> rivalAsks(LeaseRequest request) {
        CompletableFuture<Lease> won = new CompletableFuture<>();
        after(
                0,
                () -> rival.redlock()
                        .acquireAsync(request.timeout(LeaseRequest.FOREVER).autoExtend(true))
                        .thenAccept(lease -> won.complete(lease.orElseThrow())));
        return won;
    }

    CompletableFuture<Lease> rivalAsks(String name) {
        return rivalAsks(redlock.request(name));
    }
}
