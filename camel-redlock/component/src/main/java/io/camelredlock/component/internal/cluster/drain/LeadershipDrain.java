// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.cluster.drain.RouteWorkSnapshot.Activity;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The orderly end of one term: it closes the input, finishes the work, tells the listeners, and releases the lease when
 * the consumers have stopped. Camel has no event for the end of work, so the {@code NamespaceStateMachine} polls. It
 * calls this class under its lock; any thread may read the phase and {@link #waitsFor}.
 *
 * <p>A look at the work asks the application's consumers and aggregation repositories, and may block. So the machine
 * calls {@link #look} without its lock, one at a time, and passes the result to {@link #accept}. Meanwhile
 * {@link #checkTime} goes on, so that a query that hangs delays neither the timeout nor the news of a lost lease.
 */
public final class LeadershipDrain {

    /** How far a drain has come. */
    public enum Phase {
        /** The input is closed, and the work goes on. The listeners have not been told. */
        FINISHING,
        /** The work before a move has finished, and the member may step down. */
        FINISHED,
        /** The work before a move has outlasted Camel's shutdown timeout. */
        OVERDUE,
        /**
         * The listeners have been told, and stop their routes. If Camel stops them, the listeners are told afterwards.
         */
        STOPPING,
        /** The lease is released, or left to expire. */
        OVER
    }

    /** The result of one look at the work in the routes, and the phase of the drain in which that look began. */
    public record Look(
            Phase phase, boolean listenersSettled, boolean connected, RouteWorkSnapshot reading, boolean finished) {}

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipDrain.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(2);
    private static final Duration SLOW_AFTER = Duration.ofSeconds(1);

    /**
     * How long a drain lasts at least if a consumer has yet to start. The next leader starts at once after our release,
     * and would otherwise shorten the margin for an earlier leader that has not released.
     */
    private static final Duration CONSUMER_START = Duration.ofSeconds(2);

    /**
     * How many polls in a row must find no work. One is not enough, because Camel counts an exchange nowhere while it
     * moves from a queue to its route.
     */
    public static final int AGREEING_POLLS = 3;

    /**
     * The longest pause between two looks that query an aggregation repository. That is often a database, so a long
     * drain asks it only this often.
     */
    private static final Duration COSTLY_PERIOD = Duration.ofMillis(500);

    private final DrainPort port;
    private final DrainableWork work;
    private final DrainReason reason;
    private final long startNanos;
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private volatile Phase phase = Phase.FINISHING;
    private volatile RouteWorkSnapshot reading = RouteWorkSnapshot.QUIET;
    private volatile boolean steppedDown;
    private Duration pause = FIRST_PAUSE;
    private int agreeingPolls;
    private boolean hasLoggedDelay;
    private boolean hasToldListeners;
    private volatile boolean hasLoggedFailure;
    private volatile boolean looking;
    private volatile long lookBeganNanos;
    private long nextLookNanos;
    private long quietSinceNanos;

    /**
     * Creates a drain. One that begins before the member has stepped down is a move for balance. A move fails no
     * exchange: if the work takes too long, it becomes {@link Phase#OVERDUE}.
     */
    public LeadershipDrain(DrainPort port, DrainableWork work, DrainReason reason, boolean steppedDown) {
        this.port = port;
        this.work = work;
        this.reason = reason;
        this.steppedDown = steppedDown;
        this.startNanos = port.nanos();
        this.nextLookNanos = startNanos;
    }

    public Phase phase() {
        return phase;
    }

    /** Completes when the lease may be released. */
    public CompletionStage<Void> drained() {
        return drained;
    }

    /** Whether the listeners must not hear of the loss yet. A {@code master:} route would stop its steps at once. */
    public boolean holdsListenersBack() {
        return steppedDown && phase == Phase.FINISHING;
    }

    /** Says, in words for operators, what kept the drain from ending at its last poll. */
    public String waitsFor() {
        if (isLookSlow()) {
            return "an answer from a consumer or an aggregation repository";
        }
        List<String> busy = reading.waitsFor();
        return busy.isEmpty() ? "its consumers and listeners" : SafeText.line(String.join(", ", busy));
    }

    /** Begins the drain: the consumers of the routes stop taking new work. */
    public void start() {
        work.tickWarnings().forEach(warning -> warning.drainBegan(reason == DrainReason.PAUSE));
        if (!work.closeInput(steppedDown)) {
            endFinishing();
        }
    }

    /**
     * Goes on with a move for balance after the member has stepped down: the lease is released once the routes have
     * stopped.
     */
    public void handOver() {
        steppedDown = true;
        endFinishing();
    }

    public Duration nextPause() {
        Duration next = pause;
        pause = Collections.min(List.of(pause.multipliedBy(2), port.pollPeriod()));
        return next;
    }

    public void checkTime() {
        if (phase == Phase.FINISHING) {
            if (steppedDown && !port.holdsLease()) {
                endFinishing();
            } else if ((agreeingPolls == 0 || isLookSlow()) && isOlderThan(port.shutdownTimeout())) {
                timeOut();
            }
        }
        logIfSlow();
    }

    /** Returns true if the caller must now call {@link #look}, outside its lock. */
    public boolean beginLook() {
        if (looking || port.nanos() - nextLookNanos < 0) {
            return false;
        }
        lookBeganNanos = port.nanos();
        looking = true;
        return true;
    }

    private boolean isLookSlow() {
        return looking && port.nanos() - lookBeganNanos > SLOW_AFTER.toNanos();
    }

    /** Asks the routes whether they still have work, which may block. Work that cannot be read counts as running. */
    public Look look() {
        Phase began = phase;
        try {
            boolean settled = port.areListenersSettled(); // first, because a listener may still start a route
            return new Look(
                    began,
                    settled,
                    work.isConnected(),
                    port.review(work.read()),
                    began == Phase.FINISHING && isFinished());
        } catch (RuntimeException | Error unexpected) {
            if (!hasLoggedFailure) {
                hasLoggedFailure = true;
                LOG.warn(
                        "Cannot check whether the routes of '{}' have drained; keeping the leadership",
                        name(),
                        unexpected);
            }
            return new Look(began, false, true, new RouteWorkSnapshot(Activity.BUSY, List.of()), false);
        }
    }

    public void accept(Look look) {
        looking = false;
        Activity before = reading.activity();
        reading = look.reading();
        if (phase == Phase.STOPPING && look.phase() == phase) {
            awaitStop(before, look);
        } else if (phase == Phase.FINISHING) {
            awaitWork(look.finished() || (steppedDown && reading.activity() == Activity.FORCED));
        }
        if (agreeingPolls == 0 && look.phase() == phase && work.isCostlyToRead()) {
            long now = port.nanos();
            nextLookNanos = now + Math.min(now - startNanos, COSTLY_PERIOD.toNanos());
        }
    }

    private boolean isFinished() {
        return work.isFinished() && (!work.mayStillStart() || isOlderThan(CONSUMER_START));
    }

    private void awaitWork(boolean finished) {
        agreeingPolls = finished ? agreeingPolls + 1 : 0;
        if (agreeingPolls >= AGREEING_POLLS) {
            endFinishing();
        }
    }

    private void timeOut() {
        long limit = port.shutdownTimeout().toMillis();
        if (steppedDown) {
            LOG.warn(
                    "The routes of '{}' did not finish within Camel's shutdown timeout of {} ms. Stopping them, so their"
                            + " running exchanges may fail. This member keeps the lease while it waits for {}."
                            + " If that work hangs, the action abandon frees the namespace",
                    name(),
                    limit,
                    waitsFor());
            endFinishing();
        } else if (isOlderThan(CONSUMER_START.multipliedBy(2))
                || !reading.waitsFor().isEmpty()) {
            LOG.info(
                    "This member keeps '{}' and tries to move it later. It has waited {} ms, Camel's shutdown timeout, for {}",
                    name(),
                    limit,
                    waitsFor());
            phase = Phase.OVERDUE;
        }
    }

    private void endFinishing() {
        agreeingPolls = 0;
        pause = FIRST_PAUSE; // the next leader waits for the polls of the next phase
        phase = steppedDown ? Phase.STOPPING : Phase.FINISHED;
        if (steppedDown && reason != DrainReason.STOP) {
            tellListeners();
        }
    }

    private void tellListeners() {
        if (!hasToldListeners) {
            hasToldListeners = true;
            port.tellListeners();
        }
    }

    /** Tells the listeners now, unless they know, because the routes have stopped or the engine is about to close. */
    public void stopWaitingForWork() {
        if (phase == Phase.FINISHING) {
            endFinishing();
        }
        tellListeners();
    }

    private void awaitStop(Activity before, Look look) {
        Activity now = reading.activity();
        boolean isEnd = now == Activity.FORCED || (now == Activity.QUIET && look.listenersSettled());
        agreeingPolls = !isEnd ? 0 : now == before ? agreeingPolls + 1 : 1;
        if (agreeingPolls == AGREEING_POLLS) {
            quietSinceNanos = port.nanos();
        }
        if (agreeingPolls >= AGREEING_POLLS && now == Activity.QUIET && look.connected()) {
            stopConsumers();
        } else if (agreeingPolls >= AGREEING_POLLS) {
            tellListeners();
            if (now == Activity.FORCED || port.areListenersSettled()) {
                end(now == Activity.QUIET);
            }
        }
    }

    /**
     * Stops the remaining consumers, and lets the lease expire if they outlast the shutdown timeout. It is not released
     * while a consumer may have a connection, because a partner may allow only one.
     */
    private void stopConsumers() {
        work.stopConsumers(port.nanos());
        if (Duration.ofNanos(port.nanos() - quietSinceNanos).compareTo(port.shutdownTimeout()) > 0) {
            end(false);
        }
    }

    /**
     * Whether no work is left, which may block. It reads twice, because the first reading may be one that another drain
     * took a moment ago.
     */
    public boolean isQuietNow() {
        return !work.isConnecting()
                && Stream.generate(work::read).limit(2).anyMatch(now -> now.activity() == Activity.QUIET);
    }

    /** Has the lease released if the work is quiet, and otherwise lets it expire. */
    public void end(boolean quiet) {
        stopWaitingForWork();
        phase = Phase.OVER;
        work.tickWarnings().forEach(warning -> warning.drainEnded(port.holdsLease()));
        if (quiet) {
            drained.complete(null);
        } else {
            port.abandon();
        }
    }

    /**
     * Logs once what a slow drain waits for. It skips a stopping context, which logs one line for all its namespaces.
     */
    private void logIfSlow() {
        if (!hasLoggedDelay
                && reason != DrainReason.STOP
                && phase != Phase.OVER
                && isOlderThan(SLOW_AFTER)
                && port.holdsLease()) {
            hasLoggedDelay = true;
            LOG.info("This member is draining '{}' {}, and waits for {}", name(), port.describe(reason), waitsFor());
        }
    }

    private boolean isOlderThan(Duration age) {
        return port.nanos() - startNanos > age.toNanos();
    }

    private String name() {
        return SafeText.line(port.namespace());
    }
}
