// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import static io.camelredlock.testkit.DrillVerdict.inWords;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a {@link BeanDrill}. Each event has the same steps: cause calls, hold one, play the fault, let the call
 * go, wait for its repeat and for new work, stop the calls, and run the user's check. The first failure ends the run,
 * because damaged data would fail each later check too.
 *
 * <p>A check that came before the repeat would pass by accident, so the run first waits for whatever may still repeat
 * the held call. All times are those of the wall clock, which the members share with this JVM.
 */
final class BeanDrillRun {

    private static final Logger LOG = LoggerFactory.getLogger(BeanDrill.class);
    private static final Duration HOLD_AT_STOP = Duration.ofSeconds(5); // well within Spring's 30 s for a stop
    private static final Duration QUIET = Duration.ofSeconds(2); // more than a usual delay of a redelivery

    private final BeanCluster members;
    private final DrilledMethod method;
    private final @Nullable Caller caller;
    private final List<Executable> checks;
    private final Duration patience;
    private final Duration longestHold;
    private final CallFlow flow;
    private final Map<Event, Result> results = new EnumMap<>(Event.class);
    private final List<String> lines = new ArrayList<>();
    private String stage = "Before any event";

    BeanDrillRun(
            BeanCluster members,
            DrilledMethod method,
            @Nullable Caller caller,
            List<Executable> checks,
            Duration patience) {
        this.members = members;
        this.method = method;
        this.caller = caller;
        this.checks = checks;
        this.patience = patience;
        this.longestHold = patience.dividedBy(2);
        this.flow = new CallFlow(caller == null ? (item, port) -> {} : caller::call);
    }

    Report play(Set<Event> events) throws InterruptedException {
        try (flow) {
            flow.start(members.startTwo());
            awaitWorkAfter(0);
            check();
            for (Event event : events) {
                if (event == Event.STOP && OperatingSystem.IS_WINDOWS) {
                    note(event, "not played, because Windows has no signal for an orderly stop");
                } else {
                    stage = "At the event '" + inWords(event) + "'";
                    play(event);
                    check();
                }
            }
        } catch (AssertionError failure) {
            lines.add(0, method + " failed the drill. " + stage + ": " + failure.getMessage());
            lines.add("The members' logs are in " + members.keepLogs());
            throw new AssertionError(String.join("\n", lines), failure);
        }
        warnIfNothingRanAgain();
        return new Report(results, lines);
    }

    private void warnIfNothingRanAgain() {
        boolean mayRepeat = !method.isJob() || !results.keySet().equals(Set.of(Event.STOP));
        if (mayRepeat && results.values().stream().noneMatch(Result::repeated)) {
            String warning = method.isJob()
                    ? "No tick ran again, so the drill proves little. Play a crash, and leave more time between two ticks than a run takes."
                    : "No lock ran again, so the drill proves little. Let the calls share one lock.";
            lines.add(warning);
            LOG.warn(warning);
        }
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
        if (!held.hasEnded() || (method.isJob() && held.hasLostItsLock())) {
            members.await(longestHold, () -> successors(held).findAny().isPresent());
        }
        members.resumeTicks();
        try {
            awaitWorkAfter(letGo);
            settle();
        } finally {
            record(event, held, began, heldUntil);
        }
    }

    private void inject(Event event, BeanMember holder, ObservedCall held) throws InterruptedException {
        switch (event) {
            case STOP -> holder.terminate();
            case CRASH -> holder.kill();
            case CUT_OFF -> holder.links().cut();
            case REDIS_AWAY -> {
                members.cutOffAll();
                require(members.await(patience, held::hasLostItsLock), "The call still has its lock" + after(patience));
                members.reconnectAll();
            }
            case REDIS_EMPTY -> members.restartRedisEmpty();
        }
    }

    /**
     * Returns the last time at which the call is known to have been held. A stop that keeps the lock must not run into
     * its time-out.
     */
    private long keepHolding(Event event, BeanMember holder, ObservedCall held) throws InterruptedException {
        long[] heldUntil = {held.entered()};
        long endAtStop = System.currentTimeMillis() + HOLD_AT_STOP.toMillis();
        members.await(longestHold, () -> {
            boolean hasCompany = rivals(held).findAny().isPresent();
            long now = System.currentTimeMillis();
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

    private void record(Event event, ObservedCall held, long began, long heldUntil) {
        boolean overlapped = rivals(held).anyMatch(call -> call.entered() <= heldUntil);
        boolean repeated = successors(held).anyMatch(call -> call.tick() == held.tick());
        Optional<Duration> gap = Stream.concat(successors(held), enteredAfter(began))
                .findFirst()
                .map(next -> Duration.ofMillis(Math.max(0, next.entered() - began)));
        results.put(event, new Result(overlapped, repeated, gap.orElse(Duration.ZERO)));
        note(
                event,
                String.join(
                        "; ",
                        overlapped ? "a second member entered" : "no second member entered",
                        (method.isJob() ? "the tick" : "the lock") + (repeated ? " ran again" : " did not run again"),
                        "the held call " + (held.hasEnded() ? held.outcome() : "ended with its JVM"),
                        gap.map(time -> "next run after " + time.toMillis() + " ms")
                                .orElse("no next run")));
        require(
                event != Event.STOP || !overlapped,
                "Two members overlapped at an orderly stop, so the lock ended before the call did.");
    }

    private void note(Event event, String result) {
        String line = inWords(event) + ": " + result;
        lines.add(line);
        LOG.info("Drill, {}", line);
    }

    private void check() throws InterruptedException {
        settle();
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        try {
            Awaitility.await()
                    .dontCatchUncaughtExceptions()
                    .pollDelay(Duration.ZERO)
                    .atMost(patience)
                    .until(() -> passesChecks(failure));
        } catch (ConditionTimeoutException late) {
            Throwable last = failure.get();
            throw new AssertionError(
                    "The check has not come true" + after(patience) + " " + (last == null ? "It hangs." : last), last);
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
