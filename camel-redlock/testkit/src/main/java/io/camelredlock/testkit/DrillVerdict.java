// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import io.camelredlock.testkit.LeaderChangeDrill.Event;
import io.camelredlock.testkit.LeaderChangeDrill.Fault;
import io.camelredlock.testkit.LeaderChangeDrill.Report;
import io.camelredlock.testkit.internal.drill.ItemFlow;
import io.camelredlock.testkit.internal.drill.ItemFlow.Faults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.ToIntBiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares what a drill finds with what its user tolerates, and writes the report. */
final class DrillVerdict {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderChangeDrill.class);
    private static final String NO_WORK =
            "No change of leader met running work in a clustered route, so the drill proves little."
                    + " Keep the route's real steps, and let it poll more often.";

    private final Duration patience;
    private final ToIntBiFunction<Fault, Event> tolerated;
    private final Map<Map.Entry<Fault, Event>, Integer> counts = new HashMap<>();
    private final Map<Event, Duration> gaps = new HashMap<>();
    private final List<String> lines = new ArrayList<>();
    private boolean failed;

    DrillVerdict(Duration patience, ToIntBiFunction<Fault, Event> tolerated) {
        this.patience = patience;
        this.tolerated = tolerated;
    }

    void record(Event event, Faults found, Duration gap) {
        StringJoiner faults = new StringJoiner("; ").setEmptyValue("ok");
        record(event, Fault.STANDSTILL, found.standstills(), "for " + patience.toMillis() + " ms", faults);
        record(event, Fault.MISSING, found.missing().cardinality(), ItemFlow.describe(found.missing()), faults);
        record(event, Fault.REPEATED, found.repeated().cardinality(), ItemFlow.describe(found.repeated()), faults);
        String line = inWords(event) + ": " + faults + "; longest gap " + gap.toMillis() + " ms";
        gaps.put(event, gap);
        lines.add(line);
        LOG.info("Drill, {}", line);
    }

    private void record(Event event, Fault fault, int count, String detail, StringJoiner line) {
        if (count > 0) {
            int maximum = tolerated.applyAsInt(fault, event);
            String verdict =
                    count <= maximum ? ", tolerated" : maximum > 0 ? ", but at most " + maximum + " tolerated" : "";
            counts.put(Map.entry(fault, event), count);
            line.add(fault + " " + detail + verdict);
            failed |= count > maximum;
        }
    }

    static String inWords(Enum<?> event) {
        return event.name().toLowerCase(Locale.ROOT).replace('_', ' ').replace("redis", "Redis");
    }

    AssertionError abort(AssertionError cause) {
        lines.add(0, cause.getMessage());
        return new AssertionError("The drill could not go on. " + String.join("\n", lines), cause);
    }

    /** Returns the report, or throws it if it has a fault that is not tolerated. */
    Report conclude(boolean metWork, String summary) {
        if (!metWork) {
            lines.add(NO_WORK);
            LOG.warn(NO_WORK);
        }
        lines.add(summary);
        Report report = new Report(counts, gaps, lines);
        if (failed) {
            throw new AssertionError("The route failed the drill.\n" + report);
        }
        return report;
    }
}
