// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.copies;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * One run of a step for one exchange. The exchange carries it while it is in the step, so each copy that the step makes
 * carries it too, however it was made. It tells the copy whether its original still waits for it, which decides whether
 * the copy may enter the original's locks. Thread-safe.
 *
 * <pre>
 * event                       sets                and then
 * the step returns            thread = null       it may go on asynchronously, and still waits
 * its callback runs           ended               it waits no longer, except for an aggregate step
 * an aggregate step ends      endedOn             it waits for a group on that thread, until the thread moves on
 * a fallback begins, or any   hasStoppedWaiting   its watchers run
 *   of these waits is over
 * </pre>
 *
 * <p>A queued copy carries a stand-in from {@link #cutOff} instead: a step of no exchange, which has stopped waiting.
 */
public final class StepInProgress {

    /** How a step treats the copies that it makes. */
    public enum Kind {
        /** The step waits for its copies until it ends, although its thread may be busy with further parts. */
        PARTS,
        /** The step waits for its copy until it ends or begins its fallback. */
        BREAKER,
        /** The step does not wait for its copy, unless a full pool makes it run that on its own thread. */
        TAP,
        /**
         * The step may leave a completed group to its own thread. Camel 4.22 runs that group after the step and before
         * the next one.
         */
        AGGREGATE,
        /** The step runs a producer or the application's code, which may or may not wait for a copy. */
        CODE,
        OTHER;

        public static Kind of(String shortName) {
            return switch (shortName) {
                case "split", "multicast", "recipientList" -> PARTS;
                case "circuitBreaker" -> BREAKER;
                case "wireTap" -> TAP;
                case "aggregate" -> AGGREGATE;
                case "process", "bean", "script", "to", "toD" -> CODE;
                default -> OTHER;
            };
        }
    }

    /**
     * How many times {@link #settle} looks at a busy thread, a millisecond apart. It polls, because no event tells that
     * a thread has begun to wait.
     */
    private static final int MAX_LOOKS = 1_000;

    private final String exchangeId;
    private final Kind kind;
    private final UnitReference unit;

    /**
     * The step that made this exchange. It is cleared at the end, or a route that feeds itself would build an endless
     * chain.
     */
    private volatile @Nullable StepInProgress origin;

    /** The thread that runs the step. Null as soon as the step has returned it. */
    private volatile @Nullable Thread thread;

    /**
     * The thread on which an aggregate step has ended. From then on, the step waits only for a group that runs on that
     * thread.
     */
    private volatile @Nullable Thread endedOn;

    private volatile boolean hasStoppedWaiting;

    /** Set once {@link #settle} has given the step its moment, so that later copies need not wait again. */
    private volatile boolean settled;

    @GuardedBy("this")
    private boolean ended;

    @GuardedBy("this")
    private @Nullable Set<Runnable> watchers;

    /** The action that runs when the present sequential part has ended. */
    private volatile @Nullable AfterPart afterPart;

    @GuardedBy("this")
    private List<Consumer<Exchange>> afterEnd = List.of();

    /** Set if this object only marks a copy as cut off: the step that was running then. */
    private @Nullable StepInProgress beforeCut;

    /** The thread that has begun the step. */
    private final Thread firstThread = Thread.currentThread();

    private record AfterPart(String partId, Runnable action) {}

    private StepInProgress(String exchangeId, Kind kind, UnitReference unit) {
        this.exchangeId = exchangeId;
        this.kind = kind;
        this.unit = unit;
    }

    /** Begins a step on the calling thread. {@code outer} is the step that the exchange has carried so far. */
    public static StepInProgress begin(
            Kind kind, Exchange exchange, UnitReference unit, @Nullable StepInProgress outer) {
        StepInProgress step = new StepInProgress(exchange.getExchangeId(), kind, unit);
        step.origin = originOf(outer, exchange);
        step.thread = step.firstThread;
        if (outer != null && outer.kind == Kind.BREAKER && outer.isOf(exchange)) {
            outer.stopWaiting(); // Only the fallback runs on the original.
        }
        if (outer != null) {
            outer.endPartsBut(step.exchangeId);
        }
        return step;
    }

    public void freeThread() {
        thread = null;
    }

    /** Returns the step that has made the exchange, if that is a part. */
    @Nullable
    public StepInProgress split() {
        StepInProgress maker = origin;
        return maker != null && maker.kind == Kind.PARTS ? maker : null;
    }

    public boolean hasThread() {
        return thread != null;
    }

    /** Returns what a copy must carry in place of this step once nobody waits for it, as behind a queue. */
    public static StepInProgress cutOff(@Nullable StepInProgress carried, Exchange copy) {
        String mark = "before " + copy.getExchangeId();
        if (carried != null && (carried.exchangeId.equals(mark) || carried.isOf(copy))) {
            return carried;
        }
        StepInProgress cut = new StepInProgress(mark, Kind.OTHER, UnitReference.to(null));
        cut.hasStoppedWaiting = true;
        cut.beforeCut = carried == null || carried.hasStoppedWaiting ? null : carried;
        return cut;
    }

    /** Returns the step that was running when the copy was cut off. */
    @Nullable
    public StepInProgress beforeCut() {
        return beforeCut;
    }

    /** Runs the action at the end of the step, with its exchange. Does nothing if the step has ended. */
    public synchronized void afterEnd(Consumer<Exchange> action) {
        if (!ended) {
            afterEnd = afterEnd.isEmpty() ? new ArrayList<>() : afterEnd;
            afterEnd.add(action);
        }
    }

    /** Whether the step runs the application's code, which has passed work to the calling thread. */
    boolean runsCodeOnOtherThread() {
        return kind == Kind.CODE && !firstThread.equals(Thread.currentThread());
    }

    /**
     * Runs the action after the exchange if that is a sequential part which shares the unit of work. Camel does not
     * report the end of such a part, but the next part or the end of all proves it.
     */
    public void afterSharedPart(Exchange part, Runnable action) {
        StepInProgress parts = split();
        if (parts != null && parts.unit.is(part.getUnitOfWork())) {
            AfterPart earlier = parts.afterPart;
            parts.afterPart = new AfterPart(part.getExchangeId(), () -> {
                if (earlier != null) {
                    earlier.action().run();
                }
                action.run();
            });
        }
    }

    private void endPartsBut(String runningId) {
        AfterPart due = afterPart;
        if (due != null && !due.partId().equals(runningId)) {
            afterPart = null;
            due.action().run();
        }
    }

    /**
     * Returns the step that made the exchange. Null if it is no copy, or if its original had nothing to do with locks.
     */
    public static @Nullable StepInProgress originOf(@Nullable StepInProgress carried, Exchange exchange) {
        return carried != null && carried.isOf(exchange) ? carried.origin : carried;
    }

    public boolean runsOn(Thread candidate) {
        return candidate.equals(thread);
    }

    public boolean makesParts() {
        return kind == Kind.PARTS;
    }

    public boolean isOf(Exchange exchange) {
        return exchangeId.equals(exchange.getExchangeId());
    }

    public String exchangeId() {
        return exchangeId;
    }

    @Nullable
    public StepInProgress origin() {
        return origin;
    }

    public UnitReference unit() {
        return unit;
    }

    /**
     * Whether code has made the copy with {@code Exchange.copy()}, which leaves it in the unit of work of the original.
     */
    boolean hasLentUnitTo(Exchange copy) {
        return kind == Kind.CODE && CopyUnitOfWork.isSameUnit(unit.get(), copy.getUnitOfWork());
    }

    public boolean hasStopped() {
        return hasStoppedWaiting;
    }

    /**
     * Whether the step waits for a copy that runs on the given thread. A wireTap does so only if its pool is full,
     * because it then runs the copy on its own thread.
     */
    public boolean waitsFor(Thread ofCopy) {
        Thread only = endedOn;
        return !hasStoppedWaiting
                && (only == null || only.equals(ofCopy))
                && (kind != Kind.TAP || ofCopy.equals(thread));
    }

    /**
     * Gives the step a moment to end or to begin its wait. A step that sends a copy away without waiting is still open
     * for an instant, and a quick copy would take that for a wait.
     */
    synchronized void settle() {
        try {
            for (int look = 0; look < MAX_LOOKS && isUndecided(); look++) {
                wait(1);
            }
            settled = true;
        } catch (InterruptedException leftToTheCaller) {
            Thread.currentThread().interrupt();
        }
    }

    boolean isUndecided() {
        Thread own = thread;
        if (hasStoppedWaiting || settled || own == null || kind == Kind.PARTS || kind == Kind.TAP) {
            return false;
        }
        return !own.equals(Thread.currentThread()) && isBusy(own);
    }

    /**
     * Whether the step's thread is working, and not waiting for the copy. A thread that blocks for an instant on the
     * lock of a queue or pool counts as working.
     */
    public static boolean isBusy(Thread thread) {
        Object blocker = LockSupport.getBlocker(thread);
        Thread.State state = thread.getState();
        return state == Thread.State.RUNNABLE
                || state == Thread.State.BLOCKED
                || (blocker != null && blocker.getClass().getNestHost() == ReentrantLock.class);
    }

    /** Has the watcher run when the step stops waiting for its copies. Returns false if it has stopped already. */
    public synchronized boolean watch(Runnable watcher) {
        if (!hasStoppedWaiting) {
            watchers = watchers == null ? new HashSet<>() : watchers;
            watchers.add(watcher);
        }
        return !hasStoppedWaiting;
    }

    public synchronized void forget(Runnable watcher) {
        if (watchers != null) {
            watchers.remove(watcher);
        }
    }

    /** Ends the step. Returns false if it has ended before. */
    public boolean end(Exchange exchange) {
        List<Consumer<Exchange>> actions;
        synchronized (this) {
            if (ended) {
                return false;
            }
            ended = true;
            actions = afterEnd;
            afterEnd = List.of();
        }
        for (int i = 0; i < actions.size(); i++) { // An iterator would be allocated for every step.
            actions.get(i).accept(exchange);
        }
        if (kind == Kind.AGGREGATE) {
            endedOn = Thread.currentThread();
            // The thread runs its tasks in order: the group, this one, and then the next step.
            exchange.getContext()
                    .getCamelContextExtension()
                    .getReactiveExecutor()
                    .schedule(this::close);
        } else {
            close();
        }
        return true;
    }

    private void close() {
        stopWaiting();
        endPartsBut(exchangeId);
        origin = null;
    }

    private void stopWaiting() {
        takeWatchers().forEach(Runnable::run);
    }

    private synchronized List<Runnable> takeWatchers() {
        hasStoppedWaiting = true;
        List<Runnable> taken = watchers == null ? List.of() : List.copyOf(watchers);
        watchers = null;
        return taken;
    }
}
