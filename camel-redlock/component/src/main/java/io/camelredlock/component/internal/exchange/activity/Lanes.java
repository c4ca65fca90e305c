// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.activity;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.internal.support.camel.EndpointInspector;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * Where the holder of some locks is: on a thread, or in a <i>lane</i>, which is a queue or pool of this process.
 * Thread-safe.
 *
 * <p>A lane has few threads. Suppose exchange A takes a lock and goes on behind {@code threads(1)}, where exchange B
 * already waits for that lock on the only thread. Neither can go on unless B frees the thread. An instance of this
 * class is A's side, and {@link Position} is B's. {@link #need} compares the two.
 *
 * <p>A queue's lane is its URI, and a pool's is its executor or its step. A resequencer is a queue with one
 * thread. The threads on which producers deliver
 * replies count as one lane, because Camel does not show which producers share them.
 */
public final class Lanes {

    public static final Object REPLIES = new Object();

    /** The lane of a resequencer. That of a stream waits for each exchange, on whichever thread it goes on. */
    public record Resequencer(Object step, boolean isOfStream) {}

    /** One run of a step that leads into a lane. All parts of a split have the same. */
    public static final class Visit {

        final Object lane;

        public Visit(Object lane) {
            this.lane = lane;
        }
    }

    /**
     * The last step that may have led into a lane. If the exchange is still on the thread that began this step, as
     * after a send without a reply, it has not entered that lane. It is then still in the {@code earlier} one.
     */
    record LastEntry(
            Visit visit, Thread enteredOn, @Nullable Visit earlier) {}

    /** The thread on which an exchange of the source has begun, or to which a visit has led it. */
    record KnownThread(
            Thread thread,
            @Nullable Endpoint source,
            @Nullable Visit visit) {

        boolean appliesTo(Exchange exchange, @Nullable Visit last) {
            return Objects.equals(visit, last) && Objects.equals(source, exchange.getFromEndpoint());
        }
    }

    /** The lanes and threads that an exchange has passed last. Call its methods on the thread of that exchange. */
    public record Trail(@Nullable LastEntry last, @Nullable KnownThread known) {
        public static final Trail NONE = new Trail(null, null);

        /** Notes the thread of an exchange that has just begun, or has just entered a lane. */
        public Trail onThread(Exchange exchange) {
            return known != null && known.appliesTo(exchange, visit())
                    ? this
                    : new Trail(last, new KnownThread(Thread.currentThread(), exchange.getFromEndpoint(), visit()));
        }

        /** Notes that the exchange begins a step that leads into a lane. */
        public Trail into(Visit next) {
            return new Trail(new LastEntry(next, Thread.currentThread(), visit()), known);
        }

        /** Returns the lane of a copy that is being queued: the resequencer that it enters, or else the given queue. */
        public Object queueOr(String uri) {
            return last != null
                            && last.visit().lane instanceof Resequencer lane
                            && last.enteredOn().equals(Thread.currentThread())
                    ? lane
                    : uri;
        }

        private @Nullable Visit visit() {
            if (last == null) {
                return null;
            }
            return last.enteredOn().equals(Thread.currentThread()) ? last.earlier() : last.visit();
        }
    }

    /** The lanes to which the thread of a waiter may belong: that of its last change of thread, and its source. */
    public static final class Position {

        private final @Nullable Visit visit;
        private final @Nullable String source;
        private final boolean isInUnknownPool;

        public Position(Exchange exchange, Trail trail) {
            visit = trail.visit();
            source = ofQueue(exchange.getFromEndpoint());
            KnownThread known = trail.known();
            isInUnknownPool = known != null
                    && known.appliesTo(exchange, visit)
                    && !known.thread().equals(Thread.currentThread());
        }

        public boolean isInLane() {
            return visit != null || source != null;
        }

        /** Whether something else than a known step has changed the thread, such as a bean's future or a redelivery. */
        public boolean isInUnknownPool() {
            return isInUnknownPool;
        }

        /** Whether the lane waits for the exchange, so that to free its thread would not help. */
        public boolean isAwaitedByLane() {
            return visit != null && visit.lane instanceof Resequencer lane && lane.isOfStream();
        }

        /** Whether a producer has delivered a reply on this thread. */
        public boolean followsReply() {
            return visit != null && visit.lane.equals(REPLIES);
        }

        private boolean blocks(Object lane) {
            return lane.equals(source) || (visit != null && lane.equals(visit.lane));
        }
    }

    /** The steps into lanes that the holder or one of its copies has begun and not ended. */
    public final Queue<Visit> visits = new ConcurrentLinkedQueue<>();

    /** The queue to which the locks have moved, until their new exchange begins. */
    private volatile @Nullable Object queue;

    /** How many steps of the holder and its copies have a thread now. */
    private final AtomicInteger running = new AtomicInteger();

    private volatile @Nullable Thread latestThread;

    /** Grows whenever a step of the holder takes or returns a thread, so that only waiters need to read the clock. */
    private final AtomicInteger moves = new AtomicInteger();

    @GuardedBy("this")
    private int seenMoves = -1;

    @GuardedBy("this")
    private long seenAtNanos;

    Lanes() {}

    public void countStep(int change) {
        moves.incrementAndGet();
        running.addAndGet(change);
        if (change > 0) {
            latestThread = Thread.currentThread();
        }
    }

    public void leave(Visit visit) {
        moves.incrementAndGet();
        visits.remove(visit);
    }

    /** Returns the thread of the latest step, while one is open. A recipientList sends there after it has returned. */
    public Optional<Thread> thread() {
        return running.get() > 0 || !visits.isEmpty() ? Optional.ofNullable(latestThread) : Optional.empty();
    }

    /** Whether the holder is neither on a thread nor in a lane. */
    public boolean isOutOfSight() {
        return running.get() == 0 && queue == null && visits.isEmpty();
    }

    /** Whether the waiters together have seen the holder in the same place for that long. */
    public synchronized boolean hasStoodStill(Duration time, long nowNanos) {
        int present = moves.get();
        if (present != seenMoves) {
            seenMoves = present;
            seenAtNanos = nowNanos;
        }
        return nowNanos - seenAtNanos >= time.toNanos();
    }

    /** Notes that the holder is about to be put into the queue. */
    void queueIn(Object lane) {
        queue = lane;
    }

    /** Notes that the exchange which has the locks runs a step. */
    void arrive() {
        moves.incrementAndGet();
        queue = null;
    }

    /** Whether the holder needs the thread of the waiter. A split does not need it from its own part. */
    public boolean need(Position waiter) {
        Object queued = queue;
        return (queued != null && waiter.blocks(queued))
                || visits.stream().anyMatch(visit -> !visit.equals(waiter.visit) && waiter.blocks(visit.lane));
    }

    public static @Nullable String ofQueue(@Nullable Endpoint queue) {
        return queue != null && EndpointInspector.isOf(queue, "seda", "disruptor") ? queue.getEndpointBaseUri() : null;
    }
}
