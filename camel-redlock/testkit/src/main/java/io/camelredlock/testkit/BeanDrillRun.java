// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import static io.camelredlock.testkit.ReportLines.inWords;
import static io.camelredlock.testkit.internal.drill.DrillCluster.require;

import io.camelredlock.testkit.BeanDrill.Caller;
import io.camelredlock.testkit.BeanDrill.Event;
import io.camelredlock.testkit.BeanDrill.Report;
import io.camelredlock.testkit.BeanDrill.Report.Result;
import io.camelredlock.testkit.internal.drill.BeanCluster;
import io.camelredlock.testkit.internal.drill.BeanMember;
import io.camelredlock.testkit.internal.drill.CallFlow;
import io.camelredlock.testkit.internal.drill.DrilledMethod;
import io.camelredlock.testkit.internal.drill.ObservedCall;
import io.camelredlock.testkit.internal.server.OperatingSystem;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/**
 * One run of a {@link BeanDrill}. Each event has the same steps: cause calls, hold one, play the fault, let the call
 * go, wait for its repeat and for new work, stop the calls, and run the user's check. A check that fails ends the run,
 * because damaged data would fail each later check too. An overlap or a repeated tick fails it only at the end.
 *
 * <p>A check that came before the repeat would pass by accident, so the run first waits for whatever may still repeat
 * the held call. All times are those of the wall clock, which the members share with this JVM.
 */
final class BeanDrillRun {

    private static final Duration HOLD_AT_STOP = Duration.ofSeconds(5); // well within Spring's 30 s for a stop
    private static final Duration QUIET = Duration.ofSeconds(2); // more than a usual delay of a redelivery
    private static final Duration OVERLAP = Duration.ofSeconds(1); // less than the 2 s that H2 waits for a locked row
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1); // in which a job may fire

    private final BeanCluster members;
    private final DrilledMethod method;
    private final @Nullable Caller caller;
    private final List<Executable> checks;
    private final Duration patience;
    private final Duration longestHold;
    private final CallFlow flow;
    private final BeanDrillVerdict verdict;
    private String stage = "Before any event";

    BeanDrillRun(
            BeanCluster members,
            DrilledMethod method,
            @Nullable Caller caller,
            List<Executable> checks,
            Duration patience,
            BeanDrillVerdict verdict) {
        this.members = members;
        this.method = method;
        this.caller = caller;
        this.checks = checks;
        this.patience = patience;
        this.verdict = verdict;
        this.longestHold = patience.dividedBy(2);
        this.flow = new CallFlow(caller == null ? (_, _) -> {} : caller::call);
    }

    Report play(Set<Event> events) throws InterruptedException {
        try (flow) {
            flow.start(members.startTwo());
            awaitWorkAfter(0);
            check();
            for (Event event : events) {
                if (event == Event.STOP && OperatingSystem.IS_WINDOWS) {
                    verdict.skip(event, "Windows has no signal for an orderly stop");
                } else {
                    stage = "At the event '" + inWords(event) + "'";
                    play(event);
                }
            }
        } catch (AssertionError failure) {
            throw verdict.abort(stage, failure);
        }
        return verdict.conclude();
    }

    private void play(Event event) throws InterruptedException {
        flow.start(members.startTwo());
        ObservedCall held = members.holdNextCall(patience).orElseThrow(this::standstill);
        BeanMember holder = members.memberOf(held);
        long began = System.currentTimeMillis();
        inject(event, holder, held);
        long heldUntil = keepHolding(event, holder, held);
        holder.letGo();
        long letGo = System.currentTimeMillis();
        require(
                members.await(patience, () -> !holder.isAlive() || (held.hasEnded() && event != Event.STOP)),
                (held.hasEnded() ? "The member has not stopped" : "The held call has not ended") + after(patience));
        members.reconnectAll();
        if (mayRunAgain(held)) {
            members.await(longestHold, () -> successors(held).findAny().isPresent());
        }
        members.resumeTicks();
        boolean passedCheck = false;
        try {
            awaitWorkAfter(letGo);
            check();
            passedCheck = true;
        } finally {
            verdict.record(event, resultOf(held, began, heldUntil), held, passedCheck);
        }
    }

    private boolean mayRunAgain(ObservedCall held) {
        return method.isJob() ? method.repeatsTicks() && (!held.hasEnded() || held.hasLostItsLock()) : !held.hasEnded();
    }

    private void inject(Event event, BeanMember holder, ObservedCall held) throws InterruptedException {
        switch (event) {
            case STOP -> holder.terminate();
            case CRASH -> holder.kill();
            case CUT_OFF -> holder.links().cut();
            case REDIS_AWAY -> {
                members.cutOffAll();
                awaitLossOfLock(held);
                members.reconnectAll();
            }
            case REDIS_EMPTY -> {
                members.killRedis();
                awaitLossOfLock(held); // The call would keep its lock through a quick restart.
                members.restartRedisEmpty();
            }
        }
    }

    private void awaitLossOfLock(ObservedCall held) throws InterruptedException {
        require(members.await(patience, held::hasLostItsLock), "The call still has its lock" + after(patience));
    }

    /**
     * Returns the last time at which the call is known to have been held. A rival gets time to read what the held call
     * has not yet committed. A stop that keeps the lock must not run into its time-out.
     */
    private long keepHolding(Event event, BeanMember holder, ObservedCall held) throws InterruptedException {
        long[] heldUntil = {held.entered()};
        long endAtStop = System.currentTimeMillis() + HOLD_AT_STOP.toMillis();
        members.await(longestHold, () -> {
            long now = System.currentTimeMillis();
            boolean hasCompany = rivals(held).anyMatch(call -> now > call.entered() + OVERLAP.toMillis());
            boolean isAlive = holder.isAlive();
            heldUntil[0] = isAlive ? now : heldUntil[0];
            return hasCompany || !isAlive || (event == Event.STOP && now > endAtStop && !held.hasLostItsLock());
        });
        return heldUntil[0];
    }

    /** The calls that have entered after this one, under its lock. */
    private Stream<ObservedCall> successors(ObservedCall held) {
        return enteredAfter(held.entered()).filter(held::sharesLockWith);
    }

    private Stream<ObservedCall> rivals(ObservedCall held) {
        return successors(held).filter(call -> call.member() != held.member());
    }

    private Stream<ObservedCall> enteredAfter(long time) {
        return members.calls()
                .filter(call -> call.entered() > time)
                .sorted(Comparator.comparingLong(ObservedCall::entered));
    }

    private void awaitWorkAfter(long time) throws InterruptedException {
        if (!members.await(patience, () -> enteredAfter(time).anyMatch(ObservedCall::hasReturned))) {
            throw standstill();
        }
    }

    private AssertionError standstill() {
        Optional<ObservedCall> last = members.calls().max(Comparator.comparingLong(ObservedCall::lastSeen));
        String cause = last.isEmpty()
                ? "The method was never called through its proxy" + after(patience)
                        + " Give a job a quicker cron with property(...), and cause other calls with calls(...)."
                        + " A call from the same class passes no proxy, and takes no lock."
                : "The work stands still: no new call has returned from under its lock" + after(patience)
                        + " The last call " + last.get().outcome() + ".";
        return new AssertionError(cause + flow.lastFailure());
    }

    /** Lets the messages that are left, and their redeliveries, pass. A job is never quiet. */
    private void settle() throws InterruptedException {
        require(flow.stop(patience), "The code that was given to calls(...) has not returned" + after(patience));
        if (caller != null && !method.isJob()) {
            members.await(patience, () -> members.isQuietFor(QUIET));
        }
    }

    private Result resultOf(ObservedCall held, long began, long heldUntil) {
        boolean overlapped = rivals(held).anyMatch(call -> call.entered() <= heldUntil);
        boolean repeated = method.isJob()
                ? enteredAfter(held.entered()).anyMatch(this::repeatsTick)
                : successors(held).findAny().isPresent();
        Optional<Duration> gap = Stream.concat(successors(held), enteredAfter(began))
                .findFirst()
                .map(next -> Duration.ofMillis(Math.max(0, next.entered() - began)));
        return new Result(overlapped, repeated, gap);
    }

    private boolean repeatsTick(ObservedCall call) {
        return call.tick() != 0
                && enteredAfter(0).anyMatch(first -> first.entered() < call.entered() && first.tick() == call.tick());
    }

    private void check() throws InterruptedException {
        settle();
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        try {
            Awaitility.await()
                    .dontCatchUncaughtExceptions()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(method.isJob() ? BETWEEN_CHECKS : Duration.ofMillis(100))
                    .atMost(patience)
                    .until(() -> method.isJob() ? passesChecksBetweenRuns(failure) : passesChecks(failure));
        } catch (ConditionTimeoutException late) {
            Throwable last = failure.get();
            throw new AssertionError(
                    "The check has not come true" + after(patience) + " "
                            + (last == null ? "It hangs, or a run of the job does." : last),
                    last);
        }
    }

    /** A tick that had begun but not yet written would hide another that wrote twice. */
    private boolean passesChecksBetweenRuns(AtomicReference<@Nullable Throwable> failure) throws InterruptedException {
        members.skipTicks();
        try {
            members.await(patience, members::runsNoTick);
            List<Instant> before = members.ticks();
            return passesChecks(failure) && members.ticks().equals(before);
        } finally {
            members.resumeTicks();
        }
    }

    private boolean passesChecks(AtomicReference<@Nullable Throwable> failure) {
        try {
            for (Executable check : checks) {
                check.execute();
            }
            return true;
        } catch (Throwable thrown) {
            if (!(thrown instanceof InterruptedException)) { // The end of the wait interrupts the last attempt.
                failure.set(thrown);
            }
            return false;
        }
    }

    private static String after(Duration time) {
        return " within " + time.toSeconds() + " s.";
    }
}
