// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.internal.cluster.drain.DrainReason;
import io.camelredlock.component.internal.cluster.drain.DrainableWork;
import io.camelredlock.component.internal.cluster.drain.RouteWorkSnapshot;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletionStage;

/** An election, a route and a listener on a virtual clock. It fails the test when the machine breaks a promise. */
@SuppressWarnings("this-escape") // The machine only stores its port.
public class SimulatedNamespace implements StateMachinePort {

    static final Duration TIMEOUT = Duration.ofSeconds(3);

    private record Task(long dueNanos, Runnable action) {}

    final NamespaceStateMachine machine = new NamespaceStateMachine(this);
    ElectionConditions.Context context = ElectionConditions.Context.STARTED;
    boolean competing;
    boolean elected;
    boolean lease;
    boolean paused;
    boolean stalePauses;
    boolean inputClosed;
    int exchanges;
    boolean forcedStop;
    int releases;
    int abandons;
    int moves;

    private final PriorityQueue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::dueNanos));
    private long now = -TIMEOUT.toNanos();
    private long closedAt;
    private int term;

    void pass(Duration time) {
        long end = now + time.toNanos();
        while (!tasks.isEmpty() && tasks.element().dueNanos() <= end) {
            Task due = tasks.remove();
            now = due.dueNanos();
            due.action().run();
        }
        now = end;
    }

    /** The machine hears of a gain or loss only at its next step. */
    void win() {
        if (competing && !lease) {
            term++;
            lease = true;
            elected = true;
        }
    }

    /** {@code master:} stops the route at once. */
    void lose() {
        lease = false;
        elected = false;
        endExchanges();
    }

    void beginExchange() {
        if (machine.isLeading() && !inputClosed) {
            exchanges++;
        }
    }

    void endExchanges() {
        exchanges = 0;
        forcedStop = false;
    }

    @Override
    public String namespace() {
        return "orders";
    }

    @Override
    public ElectionConditions.Context context() {
        return context;
    }

    @Override
    public boolean isElected() {
        return elected;
    }

    @Override
    public boolean holdsLease() {
        return lease;
    }

    @Override
    public boolean isPaused() {
        return paused;
    }

    @Override
    public boolean mayHaveMissedPause() {
        return stalePauses;
    }

    @Override
    public void compete() {
        competing = true;
        elected = lease;
    }

    @Override
    public void leave(boolean observe, CompletionStage<?> drained) {
        competing = false;
        elected = false;
        int left = term;
        drained.thenRun(() -> {
            if (lease && !elected && term == left) {
                assertThat(exchanges).as("exchanges at the release").isZero();
                lease = false;
                releases++;
            }
        });
    }

    @Override
    public void abandon() {
        assertThat(exchanges)
                .as("exchanges for which the lease is left to expire")
                .isPositive();
        abandons++;
        competing = false;
        lose();
    }

    @Override
    public DrainableWork work(DrainReason reason) {
        return new SimulatedWork();
    }

    @Override
    public void steppedDown(DrainReason reason) {
        assertThat(machine.isLeading()).isFalse();
        if (reason == DrainReason.MOVE) {
            assertThat(exchanges).as("exchanges at a move").isZero();
            moves++;
        }
    }

    @Override
    public void tellListeners() {
        if (exchanges > 0 && !forcedStop) {
            assertThat(Duration.ofNanos(now - closedAt))
                    .as("time for the work to finish")
                    .isGreaterThan(TIMEOUT);
        }
    }

    @Override
    public boolean areListenersSettled() {
        return true;
    }

    @Override
    public Duration shutdownTimeout() {
        return TIMEOUT;
    }

    @Override
    public Duration pollPeriod() {
        return Duration.ofMillis(20);
    }

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
        tasks.add(new Task(now + delay.toNanos(), task));
    }

    @Override
    public void probe(Runnable task) {
        schedule(Duration.ZERO, task);
    }

    private final class SimulatedWork implements DrainableWork {

        @Override
        public boolean isCostlyToRead() {
            return false;
        }

        private void assertUnlocked() {
            assertThat(Thread.holdsLock(machine))
                    .as("asks the application under the lock")
                    .isFalse();
        }

        @Override
        public boolean closeInput(boolean isFinal) {
            inputClosed = true;
            closedAt = now;
            return true;
        }

        @Override
        public boolean isFinished() {
            assertUnlocked();
            return exchanges == 0;
        }

        @Override
        public boolean mayStillStart() {
            return false;
        }

        @Override
        public void openInput() {
            assertThat(machine.isLeading()).as("leads when the input opens").isTrue();
            inputClosed = false;
        }

        @Override
        public RouteWorkSnapshot read() {
            assertUnlocked();
            return exchanges == 0
                    ? RouteWorkSnapshot.QUIET
                    : new RouteWorkSnapshot(
                            forcedStop ? RouteWorkSnapshot.Activity.FORCED : RouteWorkSnapshot.Activity.BUSY,
                            List.of("an exchange"));
        }
    }
}
