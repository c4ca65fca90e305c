// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import io.camelredlock.testkit.LeaderChangeDrill.Event;
import io.camelredlock.testkit.LeaderChangeDrill.Fault;
import io.camelredlock.testkit.LeaderChangeDrill.Report;
import io.camelredlock.testkit.ReportLines.Verdict;
import io.camelredlock.testkit.internal.drill.ItemFlow;
import io.camelredlock.testkit.internal.drill.ItemFlow.Faults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntBiFunction;
import org.slf4j.Logger;

/** Compares what a {@link LeaderChangeDrill} finds with what its user tolerates, and writes the report. */
final class LeaderChangeVerdict {

    private static final String NO_WORK =
            "No change of leader met running work in a clustered route, so the drill proves little."
                    + " Keep the route's real steps, and let it poll more often.";

    private final Duration patience;
    private final ToIntBiFunction<Fault, Event> tolerated;
    private final Map<Map.Entry<Fault, Event>, Integer> counts = new HashMap<>();
    private final Map<Event, Duration> gaps = new HashMap<>();
    private final ReportLines lines;

    LeaderChangeVerdict(Duration patience, ToIntBiFunction<Fault, Event> tolerated, Logger log) {
        this.patience = patience;
        this.tolerated = tolerated;
        this.lines = new ReportLines(log);
    }

    void record(Event event, Faults found, Duration gap) {
        List<String> details = new ArrayList<>();
        List<Verdict> verdicts = List.of(
                judge(event, Fault.STANDSTILL, found.standstills(), "for " + patience.toMillis() + " ms", details),
                judge(event, Fault.MISSING, found.missing().cardinality(), ItemFlow.describe(found.missing()), details),
                judge(
                        event,
                        Fault.REPEATED,
                        found.repeated().cardinality(),
                        ItemFlow.describe(found.repeated()),
                        details));
        details.add("longest gap " + gap.toMillis() + " ms");
        gaps.put(event, gap);
        lines.add(event, verdicts, details);
    }

    /** Adds the fault to the details, if it has happened. */
    private Verdict judge(Event event, Fault fault, int count, String extent, List<String> details) {
        if (count == 0) {
            return Verdict.OK;
        }
        int maximum = tolerated.applyAsInt(fault, event);
        String tolerance =
                count <= maximum ? ", tolerated" : maximum > 0 ? ", but at most " + maximum + " tolerated" : "";
        counts.put(Map.entry(fault, event), count);
        details.add(fault + " " + extent + tolerance);
        return count <= maximum ? Verdict.TOLERATED : Verdict.FAILED;
    }

    AssertionError abort(AssertionError cause) {
        return new AssertionError(lines.between("The drill could not go on. " + cause.getMessage(), ""), cause);
    }

    /** Returns the report, or throws it if it has a fault that is not tolerated. */
    Report conclude(boolean metWork, String summary) {
        if (!metWork) {
            lines.warn(NO_WORK);
        }
        if (lines.hasFailed()) {
            throw new AssertionError(lines.between("The route failed the drill.", summary));
        }
        return new Report(counts, gaps, lines.between("", summary));
    }
}
