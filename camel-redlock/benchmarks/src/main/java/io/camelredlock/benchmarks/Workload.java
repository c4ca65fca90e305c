// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What two members do during an event of {@link EventCosts}, and what becomes of it.
 *
 * <ul>
 *   <li>One caller of each member takes turns on the <em>busy lock</em>.
 *   <li>Each member begins a call under a free lock every second, whether or not the earlier ones have returned.
 *   <li>The first member runs <em>long work</em> under a lock that the second one wants.
 * </ul>
 *
 * <p>No work asks whether it still holds its lock, because Redisson could not tell it without a round trip.
 */
final class Workload implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Workload.class);

    /** Many workloads run side by side, so each must stay cheap. */
    private static final Duration HOLD = Duration.ofMillis(200);

    private static final Duration CALL_PERIOD = Duration.ofSeconds(1);
    private static final Duration LOOK_PERIOD = Duration.ofMillis(50);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<LockingMember> members;
    private final Map<String, Integer> holders = new ConcurrentHashMap<>();
    private final Pulse busyLock = new Pulse(HOLD);
    private final Pulse leader = new Pulse(LOOK_PERIOD);
    private final LongAdder calls = new LongAdder();
    private final LongAdder failedCalls = new LongAdder();
    private final LongAdder secondHolders = new LongAdder();
    private final CountDownLatch endOfLongWork = new CountDownLatch(1);
    private final Future<?> longWork;

    /** Returns once both members have held a lock, and the long work runs. */
    Workload(LockingMember first, LockingMember second) throws InterruptedException {
        members = List.of(first, second);
        for (LockingMember member : members) {
            while (!succeeds(member, "first", () -> true)) {
                Thread.sleep(HOLD);
            }
        }
        longWork = beginLongWork(first);
        repeat(CALL_PERIOD, () -> succeeds(second, "long", () -> true));
        for (LockingMember member : members) {
            repeat(LOOK_PERIOD, () -> countCall(member, "busy", this::holdBusyLock));
            repeat(
                    CALL_PERIOD,
                    () -> threads.execute(
                            () -> countCall(member, UUID.randomUUID().toString(), () -> true)));
        }
        repeat(LOOK_PERIOD, this::lookForLeader);
    }

    private Future<?> beginLongWork(LockingMember member) throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        Future<?> result = threads.submit(() -> {
            member.call("long", refereed("long", () -> {
                begun.countDown();
                endOfLongWork.await();
                return true;
            }));
            return true;
        });
        begun.await();
        return result;
    }

    private boolean holdBusyLock() throws InterruptedException {
        busyLock.beat();
        Thread.sleep(HOLD);
        return true;
    }

    private void lookForLeader() {
        if (members.stream().anyMatch(LockingMember::leads)) {
            leader.beat();
        }
    }

    private void repeat(Duration pause, Runnable step) {
        threads.execute(() -> {
            try {
                while (!threads.isShutdown()) {
                    step.run();
                    Thread.sleep(pause);
                }
            } catch (InterruptedException closed) {
                // The measurement has ended.
            }
        });
    }

    private void countCall(LockingMember member, String lock, Callable<?> work) {
        calls.increment();
        failedCalls.add(succeeds(member, lock, work) ? 0 : 1);
    }

    private boolean succeeds(LockingMember member, String lock, Callable<?> work) {
        try {
            member.call(lock, refereed(lock, work));
            return true;
        } catch (Exception failure) {
            LOG.info("A call under the lock {} has failed: {}", lock, failure.toString());
            return false;
        }
    }

    /** Counts work that begins while other work under the same lock runs. */
    private Callable<?> refereed(String lock, Callable<?> work) {
        return () -> {
            if (holders.merge(lock, 1, Integer::sum) > 1) {
                LOG.info("The lock {} has a second holder", lock);
                secondHolders.increment();
            }
            try {
                return work.call();
            } finally {
                holders.merge(lock, -1, Integer::sum);
            }
        };
    }

    /** Forgets the gaps and calls so far. */
    void beginWatch() {
        busyLock.forgetGaps();
        leader.forgetGaps();
        calls.reset();
        failedCalls.reset();
    }

    /** Whether the busy lock changes hands, and a leader has returned if there ever was one. */
    boolean hasRecovered() {
        return !busyLock.isSilent() && !leader.isSilent();
    }

    /** Lets the long work end, and adds the figures to the row. */
    Row finish(Row row) throws InterruptedException {
        return row.with("busyLockStandsSeconds", busyLock.longestGapSeconds())
                .with("noLeaderSeconds", leader.longestGapSeconds())
                .with("calls", calls.sum())
                .with("failedCalls", failedCalls.sum())
                .with("longWork", endLongWork())
                .with("secondHolders", secondHolders.sum());
    }

    private String endLongWork() throws InterruptedException {
        endOfLongWork.countDown();
        try {
            longWork.get();
            return "goes on";
        } catch (ExecutionException failure) {
            LOG.info("The long work has failed", failure);
            return "fails";
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        members.forEach(LockingMember::close);
    }
}
