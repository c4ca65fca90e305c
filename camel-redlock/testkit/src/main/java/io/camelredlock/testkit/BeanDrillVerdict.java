// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import io.camelredlock.testkit.BeanDrill.Event;
import io.camelredlock.testkit.BeanDrill.Fault;
import io.camelredlock.testkit.BeanDrill.Report;
import io.camelredlock.testkit.BeanDrill.Report.Result;
import io.camelredlock.testkit.ReportLines.Verdict;
import io.camelredlock.testkit.internal.drill.DrilledMethod;
import io.camelredlock.testkit.internal.drill.ObservedCall;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Compares what a {@link BeanDrill} finds with what its user tolerates, and writes the report. */
final class BeanDrillVerdict {

    private final DrilledMethod method;
    private final Set<Map.Entry<Fault, Event>> tolerated;
    private final Supplier<Path> keepLogs;
    private final Map<Event, Result> results = new EnumMap<>(Event.class);
    private final ReportLines lines;
    private final StringJoiner missingTolerances = new StringJoiner(".");

    BeanDrillVerdict(
            DrilledMethod method, Set<Map.Entry<Fault, Event>> tolerated, Supplier<Path> keepLogs, Logger log) {
        this.method = method;
        this.tolerated = tolerated;
        this.keepLogs = keepLogs;
        this.lines = new ReportLines(log);
    }

    void skip(Event event, String reason) {
        lines.add(event, List.of(Verdict.SKIPPED), List.of(reason));
    }

    /** {@code passedCheck} is also false if the drill did not get as far as the check. */
    void record(Event event, Result result, ObservedCall held, boolean passedCheck) {
        List<Verdict> verdicts = new ArrayList<>(List.of(passedCheck ? Verdict.OK : Verdict.FAILED));
        List<String> details = new ArrayList<>();
        for (Fault fault : faultsOf(result)) {
            boolean isTolerated = tolerated.contains(Map.entry(fault, event));
            verdicts.add(isTolerated ? Verdict.TOLERATED : Verdict.FAILED);
            details.add(fault + (isTolerated ? ", tolerated" : ""));
            if (!isTolerated) {
                missingTolerances.add("tolerate(" + fault + ", " + event + ")");
            }
        }
        details.add(passedCheck ? "the check passed" : "the check did not pass");
        details.add("the call was held " + held.placeOfHold() + ", and "
                + (held.hasEnded() ? held.outcome() : "ended with its JVM"));
        details.add(result.gap()
                .map(time -> "next run after " + time.toMillis() + " ms")
                .orElse("no next run"));
        results.put(event, result);
        lines.add(event, verdicts, details);
    }

    /** A later call under the same lock is no fault, because the drill cannot tell whether it had the same item. */
    private List<Fault> faultsOf(Result result) {
        List<Fault> faults = new ArrayList<>();
        if (result.overlapped()) {
            faults.add(Fault.OVERLAP);
        }
        if (result.repeated() && method.isJob()) {
            faults.add(Fault.REPEATED);
        }
        return faults;
    }

    AssertionError abort(String stage, AssertionError cause) {
        return new AssertionError(failure(stage + ": " + cause.getMessage()), cause);
    }

    /** Returns the report, or throws it if it has a fault that is not tolerated. */
    Report conclude() {
        if (lines.hasFailed()) {
            throw new AssertionError(failure("Work overlapped or ran twice. Once the method makes that harmless, and"
                    + " the check would notice any harm, add " + missingTolerances + "."));
        }
        warnIfNothingRanAgain();
        return new Report(results, lines.between("", ""));
    }

    private String failure(String cause) {
        return lines.between(method + " failed the drill. " + cause, "The members' logs are in " + keepLogs.get());
    }

    private void warnIfNothingRanAgain() {
        if (results.values().stream().anyMatch(Result::repeated)) {
            return;
        }
        if (!method.isJob()) {
            lines.warn("No lock ran again, so the drill proves little. Let the calls share one lock.");
        } else if (method.repeatsTicks() && !results.keySet().equals(Set.of(Event.STOP))) {
            lines.warn("No tick ran again, so the drill proves little. Play a crash, and leave more time between two"
                    + " ticks than a run takes.");
        }
    }
}
