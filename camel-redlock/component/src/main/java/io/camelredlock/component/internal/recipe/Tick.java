// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.recipe;

import io.camelredlock.component.internal.engine.CamelEngine;
import io.camelredlock.component.internal.engine.Counters;
import io.camelredlock.component.internal.engine.Counters.Event;
import io.camelredlock.component.internal.monitor.SafeText;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Marks;
import io.camelredlock.core.RedlockException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One tick of a schedule on this member: it reads and writes the schedule's mark, and logs and counts how it ends. The
 * mark holds the time of the latest finished tick. Thread-safe.
 */
final class Tick {

    /** Stands for a schedule without a mark. */
    static final long NONE = -1;

    private static final Logger LOG = LoggerFactory.getLogger(Tick.class);
    private static final String MARKS = "oncePerTick";
    private static final Duration RETENTION = Duration.ofDays(8);

    /** A mark that is further ahead than this means a broken clock, and perhaps a job that no member runs. */
    private static final Duration WRONG_CLOCK = Duration.ofHours(1);

    private final LeaseRequest request;
    private final long time;
    private final long fired;
    private final Marks marks;
    private final Counters counters;
    private final CompletableFuture<Optional<Lease>> turn = new CompletableFuture<>();

    /** {@code fired} is the time on this member's clock at which the scheduler created the exchange. */
    Tick(CamelEngine engine, LeaseRequest request, long time, long fired, @Nullable Long period) {
        engine.redlock().check(request);
        this.request = request;
        this.time = time;
        this.fired = fired;
        // The mark must outlast its slot, and the clock of a late member.
        this.marks = engine.redlock().marks(MARKS, RETENTION.plusMillis(period == null ? 0 : period));
        this.counters = engine.counters();
    }

    static void prepareCounters(CamelEngine engine, String name) {
        engine.counters().prepare(name, Event.TICK_RAN, Event.TICK_FAILED, Event.TICK_DROPPED, Event.MARK_UNWRITTEN);
    }

    String name() {
        return request.resources().get(0).name();
    }

    long time() {
        return time;
    }

    LeaseRequest request() {
        return request;
    }

    /** Completes with the lock if this member is to run the tick, and empty if its route is to end. */
    CompletableFuture<Optional<Lease>> turn() {
        return turn;
    }

    /** Reads the time of the latest finished tick. It retries for the timeout while too few nodes answer. */
    CompletionStage<Long> latest(Duration timeout) {
        return marks.timeout(timeout).readAsync(name()).thenApply(mark -> mark.orElse(NONE));
    }

    /** Ends a tick that had been passed when it arrived. */
    void skip(long latest) {
        if (latest > time && latest - fired > WRONG_CLOCK.toMillis()) {
            dropped("the schedule is marked as finished until " + Instant.ofEpochMilli(latest)
                    + ". Correct the clocks of the members. If one was ahead, also give the job a new name in its"
                    + " redlock: URI, or no member will run it until then");
        } else if (latest > time && latest > fired) {
            LOG.warn(
                    "Skipping {}: the tick at {} has finished already. This member was held up, or the clocks of"
                            + " the members differ",
                    this,
                    Instant.ofEpochMilli(latest));
        }
        end();
    }

    /** Runs the tick unless it has been passed. The caller has read the mark while it held the lock. */
    void decide(Lease lease, long latest) {
        if (latest >= time || !turn.complete(Optional.of(lease))) {
            lease.releaseAsync();
        }
        if (latest > time) {
            dropped("another member has finished a later tick");
        }
        end();
    }

    /** Gives the tick up. It counts as dropped unless another member has just finished it. */
    void drop(String reason, @Nullable Throwable failure) {
        latest(Duration.ZERO).whenComplete((latest, unread) -> {
            boolean isFinished = unread == null && latest == time;
            if (!isFinished) {
                dropped(reason);
            }
            if (isFinished || failure == null) {
                end();
            } else {
                turn.completeExceptionally(failure);
            }
        });
    }

    void end() {
        turn.complete(Optional.empty());
    }

    private void dropped(String reason) {
        LOG.warn("Dropped {}: {}", this, reason);
        counters.count(Event.TICK_DROPPED, name());
    }

    /** Marks the tick as finished, which blocks for a round. */
    void finish() {
        mark();
        counters.count(Event.TICK_RAN, name());
    }

    /** Marks the tick although its work threw: the route's error handler has had its say. */
    void fail(String reason) {
        LOG.warn("The {} failed, and no member will run it again: {}", this, SafeText.line(reason));
        mark();
        counters.count(Event.TICK_FAILED, name());
    }

    /** Leaves the tick unmarked. */
    void abort(String reason) {
        LOG.warn("The {} failed, because {}. A member that still waits for it will run it again", this, reason);
        counters.count(Event.TICK_FAILED, name());
    }

    private void mark() {
        try {
            marks.timeout(request.ttl()).write(name(), time);
        } catch (RedlockException unwritten) {
            LOG.error(
                    "Cannot mark {} as finished, so another member may run it again: {}", this, unwritten.getMessage());
            counters.count(Event.MARK_UNWRITTEN, name());
        }
    }

    @Override
    public String toString() {
        return "tick " + Instant.ofEpochMilli(time) + " of "
                + request.resources().get(0);
    }
}
