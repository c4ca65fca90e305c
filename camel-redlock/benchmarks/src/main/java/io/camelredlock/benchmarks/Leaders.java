// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Redlock;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Two members that compete for one leadership, and the time for which neither leads. */
final class Leaders implements AutoCloseable {

    private static final long LOOK_MILLIS = 20;

    private final List<Redlock> members;
    private final List<LeaderElection> elections;
    private final AtomicLong leaderlessNanos = new AtomicLong();
    private final Future<Void> watch;

    Leaders(Supplier<Redlock> connect, ExecutorService threads) {
        members = Stream.generate(connect).limit(2).toList();
        elections = members.stream()
                .map(member -> member.election("boss", new ElectionListener() {}))
                .toList();
        elections.forEach(LeaderElection::start);
        watch = threads.submit(this::watch);
    }

    private Void watch() throws InterruptedException {
        while (true) {
            long before = System.nanoTime();
            Thread.sleep(LOOK_MILLIS);
            leaderlessNanos.addAndGet(hasLeader() ? 0 : System.nanoTime() - before);
        }
    }

    private boolean hasLeader() {
        return elections.stream().anyMatch(LeaderElection::isLeader);
    }

    /** The leader stops without a release, as after a crash, and competes again. */
    void dropLeader() {
        elections.stream().filter(LeaderElection::isLeader).forEach(election -> {
            election.abandon();
            election.start();
        });
    }

    /** Waits until a member leads, and returns the time without a leader since the last call. */
    double gapSeconds() throws InterruptedException {
        while (!hasLeader()) {
            Thread.sleep(LOOK_MILLIS);
        }
        return leaderlessNanos.getAndSet(0) / 1e9;
    }

    @Override
    public void close() {
        watch.cancel(true);
        members.forEach(Redlock::close);
    }
}
