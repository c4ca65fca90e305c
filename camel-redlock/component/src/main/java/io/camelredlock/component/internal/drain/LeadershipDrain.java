// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.drain;

import io.camelredlock.component.internal.drain.RouteWorkSnapshot.Activity;
import io.camelredlock.component.internal.monitor.SafeText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The orderly end of one term: it closes the input, finishes the work, tells the listeners, and releases the lease when the consumers have stopped. Camel
 * has no event for the end of work, so the {@code NamespaceStateMachine} polls. It calls this class under its lock; any thread
 * may read the phase and {@link #waitsFor}.
 *
 * <p>A look at the work asks the application's consumers and aggregation repositories, and may block. So the machine
 * calls {@link #look} without its lock, one at a time, and passes the result to {@link #accept}. Meanwhile
 * {@link #checkTime} goes on, so that a query that hangs delays neither the timeout nor the news of a lost lease.
 */
public final class LeadershipDrain {

    /** Why a term ends. */
    public enum Reason {
        MOVE("for balance"),
        RESIGN("because this member resigned"),
        DISABLE("because the namespace was disabled"),
        PAUSE("because an operator paused the namespace"),
        SUSPEND("because the context was suspended"),
        UNUSED("because its view was stopped"),
        STOP("because the context stops");

        public final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    /** How far a drain has come. */
    public enum Phase {
        /** The input is closed, and the work goes on. The listeners have not been told. */
        FINISHING,
        /** The work before a move has finished, and the member may step down. */
        FINISHED,
        /** The work before a move has outlasted Camel's shutdown timeout. */
        OVERDUE,
        /** The listeners have been told, and stop their routes. If Camel stops them, the listeners are told afterwards. */
        STOPPING,
        /** The lease is released, or left to expire. */
        OVER
    }

    /** The result of one look at the work in the routes, and the phase of the drain in which that look began. */
    public record Look(
            Phase phase, boolean listenersSettled, boolean connected, RouteWorkSnapshot reading, boolean finished) {}

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipDrain.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(2);
    private static final Duration SILENT = Duration.ofSeconds(1);

    /** camel-master starts a consumer one second after a gain, even if the leadership has ended since (CAMEL-24583). */
    private static final Duration CONSUMER_START = Duration.ofSeconds(2);

    /**
     * How many polls in a row must find no work. One is not enough, because Camel counts an exchange nowhere while it
     * moves from a queue to its route.
     */
    public static final int AGREEING_POLLS = 3;

    /** An aggregation repository is often a database, so a long drain looks at it only this often. */
    private static final Duration COSTLY_PERIOD = Duration.ofMillis(500);

    private final DrainPort around;
    private final DrainableWork work;
    private final Reason reason;
    private final long startNanos;
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private volatile Phase phase = Phase.FINISHING;
    private volatile RouteWorkSnapshot reading = RouteWorkSnapshot.QUIET;
    private volatile boolean steppedDown;
    private Duration pause = FIRST_PAUSE;
    private int agreeing;
    private boolean logged;
    private boolean told;
    private volatile boolean failed;
    private volatile boolean looking;
    private volatile long lookBeganNanos;
    private long nextLookNanos;
    private long quietSinceNanos;

    /** A drain that begins before the member has stepped down is a move. It fails no exchange: it becomes overdue. */
    public LeadershipDrain(DrainPort around, DrainableWork work, Reason reason, boolean steppedDown) {
        this.around = around;
        this.work = work;
        this.reason = reason;
        this.steppedDown = steppedDown;
        this.startNanos = around.nanos();
        this.nextLookNanos = startNanos;
    }

    public Phase phase() {
        return phase;
    }

    /** Completes when the lease may be released. */
    public CompletionStage<Void> drained() {
        return drained;
    }

    /** Whether the listeners must not hear of the loss yet. camel-master would stop the steps of its routes at once. */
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
        work.tickWarnings().forEach(warning -> warning.drainBegan(reason == Reason.PAUSE));
        if (!work.closeInput()) {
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
        pause = Collections.min(List.of(pause.multipliedBy(2), around.pollPeriod()));
        return next;
    }

    public void checkTime() {
        if (phase == Phase.FINISHING) {
            if (steppedDown && !around.holdsLease()) {
                endFinishing();
            } else if ((agreeing == 0 || isLookSlow()) && isOlderThan(around.shutdownTimeout())) {
                timeOut();
            }
        }
        logIfSlow();
    }

    /** Returns true if the caller must now call {@link #look}, outside its lock. */
    public boolean beginLook() {
        if (looking || around.nanos() - nextLookNanos < 0) {
            return false;
        }
        lookBeganNanos = around.nanos();
        looking = true;
        return true;
    }

    private boolean isLookSlow() {
        return looking && around.nanos() - lookBeganNanos > SILENT.toNanos();
    }

    /** Asks the routes whether they still have work, which may block. Work that cannot be read counts as running. */
    public Look look() {
        Phase began = phase;
        try {
            boolean settled = around.areListenersSettled(); // first, because a listener may still start a route
            return new Look(
                    began,
                    settled,
                    work.isConnected(),
                    around.review(work.read()),
                    began == Phase.FINISHING && isFinished());
        } catch (RuntimeException | Error unexpected) {
            if (!failed) {
                failed = true;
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
        if (agreeing == 0 && look.phase() == phase && work.isCostlyToRead()) {
            long now = around.nanos();
            nextLookNanos = now + Math.min(now - startNanos, COSTLY_PERIOD.toNanos());
        }
    }

    private boolean isFinished() {
        return work.isFinished() && (!work.mayStillStart() || isOlderThan(CONSUMER_START));
    }

    private void awaitWork(boolean finished) {
        agreeing = finished ? agreeing + 1 : 0;
        if (agreeing >= AGREEING_POLLS) {
            endFinishing();
        }
    }

    private void timeOut() {
        long limit = around.shutdownTimeout().toMillis();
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
        agreeing = 0;
        pause = FIRST_PAUSE; // the next leader waits for the polls of the next phase
        phase = steppedDown ? Phase.STOPPING : Phase.FINISHED;
        if (steppedDown && reason != Reason.STOP) {
            tellListeners();
        }
    }

    private void tellListeners() {
        if (!told) {
            told = true;
            around.tellListeners();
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
        agreeing = !isEnd ? 0 : now == before ? agreeing + 1 : 1;
        if (agreeing == AGREEING_POLLS) {
            quietSinceNanos = around.nanos();
        }
        if (agreeing >= AGREEING_POLLS && now == Activity.QUIET && look.connected()) {
            stopConsumers();
        } else if (agreeing >= AGREEING_POLLS) {
            tellListeners();
            if (now == Activity.FORCED || around.areListenersSettled()) {
                end(now == Activity.QUIET);
            }
        }
    }

    /** A partner may allow only one connection, so the lease is not released while a consumer may have one. */
    private void stopConsumers() {
        work.stopConsumers(around.nanos());
        if (Duration.ofNanos(around.nanos() - quietSinceNanos).compareTo(around.shutdownTimeout()) > 0) {
            end(false);
        }
    }

    /**
     * Whether no work is left, which may block. It reads twice, because the first reading may be one that another drain
     * took a moment ago.
     */
    public boolean isQuietNow() {
        return !work.connectsUnseen()
                && Stream.generate(work::read).limit(2).anyMatch(now -> now.activity() == Activity.QUIET);
    }

    /** Has the lease released if the work is quiet, and otherwise lets it expire. */
    public void end(boolean quiet) {
        stopWaitingForWork();
        phase = Phase.OVER;
        work.tickWarnings().forEach(warning -> warning.drainEnded(around.holdsLease()));
        if (quiet) {
            drained.complete(null);
        } else {
            around.abandon();
        }
    }

    /** A stopping context logs one line for all its namespaces. */
    private void logIfSlow() {
        if (!logged && reason != Reason.STOP && phase != Phase.OVER && isOlderThan(SILENT) && around.holdsLease()) {
            logged = true;
            LOG.info("This member is draining '{}' {}, and waits for {}", name(), around.describe(reason), waitsFor());
        }
    }

    private boolean isOlderThan(Duration age) {
        return around.nanos() - startNanos > age.toNanos();
    }

    private String name() {
        return SafeText.line(around.namespace());
    }
}
