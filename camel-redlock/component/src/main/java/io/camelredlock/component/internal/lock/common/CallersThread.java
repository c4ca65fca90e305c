// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import io.camelredlock.component.internal.exchange.activity.Lanes;
import io.camelredlock.component.internal.exchange.steps.StepErrorGuard;
import io.camelredlock.component.internal.exchange.transaction.CurrentTransaction;
import io.camelredlock.component.internal.exchange.work.LaneStep;
import io.camelredlock.component.internal.support.camel.Contexts;
import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import io.camelredlock.component.internal.support.camel.SedaQueues;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.engine.GracefulStop;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.support.ExchangeHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Decides whether one run of a step waits on the thread that has called it. It normally does, because the caller's
 * user, tenant and trace are on that thread, and because a consumer that is freed takes in its whole backlog.
 *
 * <p>The step frees the thread only where blocking it would hang or lose work. The first row that applies decides, and
 * {@link #await} asks again while it waits.
 *
 * <pre>
 * synchronous=true in a pool, no timeout, and the holder is here    times out, after the default timeout
 * the holder needs the stream resequencer that runs the step        the same
 * a transaction, synchronous=true, or a stream resequencer          keeps the thread
 * synchronous=false, which is the default of oncePerTick            frees it
 * the thread is an event loop                                       frees it
 * the holder needs the thread's {@linkplain Lanes lane}, or a message in its queue     frees it
 * the holder is out of sight, and may come back on this thread      frees it
 * half of the timeout is over, and any holder needs the lane        frees it
 * the default timeout is over, and the holder is in this member     frees it
 * the source has {@value FreedWaiters#LIMIT} freed waiters already                         keeps it
 * the source's queue is half full, stops too slowly, or is MQTT's   frees it
 * </pre>
 *
 * <p>A pause for a lease in doubt follows the same rows, except those of a holder, because it waits for none. The
 * exchange then goes on in the engine's route threads. One thread at a time uses an instance.
 */
public final class CallersThread {

    /** Why a step frees its thread although the user has not asked for that. Each says what the user can set. */
    enum Reason {
        EVENT_LOOP("that thread is an event loop, which must not block", "Put threads() before the step"),
        HOLDER(
                "the holder of a lock may need that thread's queue or pool",
                "Give the work under the lock a queue or pool in which nobody waits for a lock"),
        OVERFLOW(
                "its seda: queue is half full",
                "Set blockWhenFull=true on the senders, or raise the queue's size or concurrentConsumers"),
        STOP(
                "its seda: queue might not be empty before the stop or drain times out",
                "Raise the queue's concurrentConsumers, or Camel's shutdown time-out"),
        BROKER(
                "an MQTT broker drops what its subscriber does not take",
                "Send the messages to a seda: queue, and lock in its route");

        final String cause;
        final String fix;

        Reason(String cause, String fix) {
            this.cause = cause;
            this.fix = fix;
        }
    }

    /** What the options of the step say of its wait. The timeout is in milliseconds, and null for the default. */
    private record Wish(
            boolean isSynchronous,
            boolean insistsOnThread,
            @Nullable Long timeout) {}

    /** The first look comes soon, because a holder may be queued behind a thousand waiters. */
    private static final long FIRST_LOOK_MILLIS = 2;

    private static final long LONGEST_LOOK_MILLIS = 50;

    /** A waiter outside queues and pools watches only limits of a second or more, and thousands may wait at once. */
    private static final long LOOK_OF_CALLER_MILLIS = 1_000;

    private static final Duration WAIT_OF_SUBSCRIBER = Duration.ofSeconds(1);

    /** A holder that is out of sight for less than this may just be between two steps. */
    private static final Duration GAP_BETWEEN_STEPS = Duration.ofMillis(20);

    /** So long may a lock with manual scope be on its way from one exchange to the next. */
    private static final Duration GAP_BETWEEN_EXCHANGES = Duration.ofSeconds(1);

    /** A stop may take this fraction of its time-out before a queue gives up its order and its thread. */
    private static final int SHARE_OF_STOP = 10;

    private final ComponentLocks locks;
    private final CamelEngine engine;
    private final Wish wish;
    private final LocalHolder holder;
    private final Exchange exchange;
    private final Lanes.Position position;
    private final boolean isInTransaction;

    /** Ends a wait that may last longer than its timeout. Null for any other wait. */
    private @Nullable Runnable timeOut;

    private boolean isFreed;
    private Runnable onResume = () -> {};

    /** @throws RejectedExecutionException if the component is not started */
    public CallersThread(ComponentLocks locks, LockSettings settings, List<String> names, Exchange exchange) {
        this(
                locks,
                new Wish(settings.isSynchronous(), settings.insistsOnThread(), settings.getTimeout()),
                names,
                exchange);
    }

    /**
     * Returns the thread of a pause. The settings are those of the step that has taken the lease, or null for a key.
     */
    static CallersThread ofPause(
            ComponentLocks locks, @Nullable LockSettings settings, boolean keepsThread, Exchange exchange) {
        boolean insists = keepsThread || (settings != null && settings.insistsOnThread());
        return new CallersThread(locks, new Wish(true, insists, null), List.of(), exchange);
    }

    private CallersThread(ComponentLocks locks, Wish wish, List<String> names, Exchange exchange) {
        if (!locks.isStarted()) {
            throw new RejectedExecutionException("the redlock component is not started");
        }
        this.locks = locks;
        this.engine = locks.engine();
        this.wish = wish;
        this.holder = new LocalHolder(locks, names);
        this.exchange = exchange;
        this.position = LaneStep.positionOf(exchange);
        this.isInTransaction = CurrentTransaction.isOpen(exchange) && !hasOnlySessionOfReplies();
    }

    /** Spring binds a session to the one thread that receives the replies of JMS, which looks like a transaction. */
    private boolean hasOnlySessionOfReplies() {
        return position.followsReply() && !exchange.isTransacted() && CurrentTransaction.current(exchange) == null;
    }

    /**
     * Blocks until the answer has come, unless the thread must be freed. Once it is freed, this never blocks again.
     *
     * @return true if the answer has come, and false if the step must go on with {@link #continueElsewhere}
     */
    public boolean await(Future<?> answer) throws InterruptedException {
        long began = now();
        for (long look = FIRST_LOOK_MILLIS; !isFreed && !answer.isDone(); look = nextLook(look)) {
            Duration waited = look == FIRST_LOOK_MILLIS ? Duration.ZERO : Duration.ofNanos(now() - began);
            decide(waited);
            try {
                if (!isFreed) {
                    Waiting.interruptiblyAtMost(Duration.ofMillis(look), answer);
                }
            } catch (InterruptedException interrupted) {
                if (isPinned() || !isQueueOfEndedTerm()) {
                    throw interrupted;
                }
                Thread.currentThread().interrupt();
                free();
            }
        }
        return !isFreed;
    }

    private void decide(Duration waited) {
        if (timeOut != null && waited.compareTo(defaultTimeout()) > 0 && mayBlockHolderForGood()) {
            timeOut.run();
        } else if (!isPinned() && !position.isAwaitedByLane()) {
            freeIfNeeded(waited);
        }
    }

    private void freeIfNeeded(Duration waited) {
        if (!wish.isSynchronous()) {
            free();
        } else if (EventLoops.isOnOne()) {
            freeFor(Reason.EVENT_LOOP);
        } else if (!waited.isZero() // a free lock needs no search
                && !holder.names().isEmpty()
                && (blocksHolder() || awaitsHolderOutOfSight() || suspectsHolder(waited))) {
            freeFor(Reason.HOLDER);
        } else {
            Reason risk = riskToSource(waited);
            Runnable leave = risk == null ? null : locks.freedWaiters().tryAdd(exchange.getFromRouteId());
            if (risk != null && leave != null) {
                onResume = leave;
                freeFor(risk);
            }
        }
    }

    /**
     * {@code master:} stops the steps with the queue, so no handler could store the item. A later term may finish it.
     */
    private boolean isQueueOfEndedTerm() {
        Route route = position.isInLane() ? Contexts.fromRouteOf(exchange) : null;
        return route != null
                && RouteNamespaces.isMaster(route)
                && EndpointInspector.isOf(EndpointInspector.sourceOf(route.getEndpoint()), "seda")
                && !RouteStopState.isDue(route);
    }

    private boolean isPinned() {
        return isInTransaction || wish.insistsOnThread();
    }

    /** Whether the step blocks a lane that the holder of its lock needs, or a queued message that it needs. */
    public boolean blocksHolder() {
        Endpoint source = exchange.getFromEndpoint();
        return !isFreed
                && position.isInLane()
                && (holder.needs(position) || (source != null && holder.needsMessageIn(source)));
    }

    /**
     * Whether a holder that no lane shows may come back on this thread. It may be in the same unknown pool. Or no
     * exchange works under its lock, and a later message of the consumer is to release that.
     */
    private boolean awaitsHolderOutOfSight() {
        return position.isInUnknownPool()
                ? holder.isOutOfSightFor(GAP_BETWEEN_STEPS)
                : goesOnIfFreed() && holder.isUnattendedFor(GAP_BETWEEN_EXCHANGES);
    }

    /** Other callers and consumers may wait for their exchange, whichever thread runs it. */
    private boolean goesOnIfFreed() {
        Endpoint source = exchange.getFromEndpoint();
        return position.isInLane()
                || position.isInUnknownPool()
                || (source != null && EndpointInspector.isOf(source, "file"));
    }

    /**
     * Whether the wait has become so long that we assume a deadlock, as of two queues that block each other. A wait
     * that is in no lane and has a timeout is left to that timeout, so that a caller keeps its thread.
     */
    private boolean suspectsHolder(Duration waited) {
        Long chosen = wish.timeout();
        long timeoutMillis = Math.min(defaultTimeout().toMillis(), chosen == null ? Long.MAX_VALUE : chosen);
        return (position.isInLane() || timeOut != null)
                && ((waited.toMillis() > timeoutMillis / 2 && holder.orAnotherNeeds(position))
                        || (waited.compareTo(defaultTimeout()) > 0 && holder.exists()));
    }

    /**
     * Whether the holder may need a pool or resequencer that the step cannot free. A listener waits on, because a
     * time-out would cost its message.
     */
    private boolean mayBlockHolderForGood() {
        return position.isAwaitedByLane()
                ? holder.needs(position)
                : wish.insistsOnThread() && goesOnIfFreed() && holder.exists();
    }

    private Duration defaultTimeout() {
        return engine.redlock().options().timeout();
    }

    /** Returns why the source of the exchange would lose other messages while its consumer is blocked, if it would. */
    private @Nullable Reason riskToSource(Duration waited) {
        Endpoint source = exchange.getFromEndpoint();
        if (source == null) {
            return null;
        } else if (!EndpointInspector.isOf(source, "seda")) {
            return waited.compareTo(WAIT_OF_SUBSCRIBER) > 0 && ConsumerTable.dropsBacklog(source)
                    ? Reason.BROKER
                    : null;
        } else if (SedaQueues.mayOverflow(source)) {
            return Reason.OVERFLOW;
        }
        Route route = SedaQueues.hasBacklog(source) ? Contexts.fromRouteOf(exchange) : null;
        Duration grace = GracefulStop.shutdownTimeout(exchange.getContext()).dividedBy(SHARE_OF_STOP);
        Duration inStop =
                route == null ? Duration.ZERO : RouteStopState.timeInStop(route).orElse(Duration.ZERO);
        return inStop.compareTo(grace) > 0 ? Reason.STOP : null;
    }

    /** Whether a wait would block a lane for its whole length. */
    public boolean keepsLane() {
        return isPinned() && position.isInLane();
    }

    /**
     * Tells that the wait may outlast its timeout. It must not outwait a holder in this member on a thread that this
     * holder may need, so it then frees the thread. Where it must not, it runs the action instead.
     */
    public void outwaitsHolder(Runnable timeOut) {
        this.timeOut = timeOut;
    }

    private void freeFor(Reason reason) {
        Level level = reason == Reason.EVENT_LOOP ? Level.INFO : Level.WARN; // there a change of thread is no surprise
        locks.freedWaiters().logFirst(ExchangeHelper.getRoute(exchange), level, reason.cause, reason.fix);
        free();
    }

    private void free() {
        StepErrorGuard.watch(exchange); // an Error on a route thread would not reach the caller
        isFreed = true;
    }

    /** Runs the rest of a step that has freed its thread. */
    public void continueElsewhere(Runnable rest) {
        engine.runOnRouteThread(rest);
    }

    /** Tells that the route goes on after this step has freed its thread. */
    void resumed() {
        onResume.run();
    }

    private long now() {
        return engine.redlock().ticker().nanosNotAhead();
    }

    private long nextLook(long millis) {
        return goesOnIfFreed() ? Math.min(2 * millis, LONGEST_LOOK_MILLIS) : LOOK_OF_CALLER_MILLIS;
    }
}
