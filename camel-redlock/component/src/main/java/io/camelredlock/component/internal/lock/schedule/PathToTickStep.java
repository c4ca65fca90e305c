// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.StepSearch;
import io.camelredlock.component.internal.support.routes.StepUris;
import io.camelredlock.core.recipes.Schedule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.camel.processor.ChoiceProcessor;
import org.apache.camel.processor.FilterProcessor;
import org.apache.camel.processor.SetHeaderProcessor;

/**
 * The path through the routes from a scheduler to a {@code oncePerTick} step. It decides whether the scheduler's times
 * can serve as the schedule of that step's job.
 *
 * @param mayFilter whether some exchanges may not get there
 * @param setsTime whether a step on the way sets the header that names a tick
 */
record PathToTickStep(TickSource source, TickOptions step, boolean mayFilter, boolean setsTime) {

    private static final StepSearch TICKS =
            onMainPath(step -> step.targets.stream().anyMatch(target -> StepUris.isTick(step.context(), target)));
    private static final StepSearch FILTERS = onMainPath(PathToTickStep::filters);
    private static final StepSearch TIMES = onMainPath(PathToTickStep::namesTick);

    /** Returns the first way to each job that a scheduler reaches, given the steps by their endpoints. */
    static Collection<PathToTickStep> from(RouteOutline outline, Map<Object, TickOptions> ticks) {
        Map<String, PathToTickStep> ways = new LinkedHashMap<>();
        TickSource.of(outline.route()).ifPresent(source -> {
            boolean mayFilter = false;
            boolean setsTime = false;
            for (OutlineStep step : outline.root().walk(TICKS::findsFrom)) {
                boolean isEntered = TICKS.findsFrom(step);
                mayFilter |= isEntered ? filters(step) : FILTERS.findsFrom(step);
                setsTime |= isEntered ? namesTick(step) : TIMES.findsFrom(step);
                TickOptions tick = step.endpoints().findAny().map(ticks::get).orElse(null);
                if (isEntered && tick != null) {
                    ways.putIfAbsent(tick.name, new PathToTickStep(source, tick, mayFilter, setsTime));
                }
            }
        });
        return ways.values();
    }

    private static StepSearch onMainPath(Predicate<OutlineStep> wanted) {
        return StepSearch.of(OutlineStep::isOnMainPath, wanted).passing();
    }

    private static boolean filters(OutlineStep step) {
        return step.processor instanceof FilterProcessor
                || step.processor instanceof ChoiceProcessor
                || (step.isBalanced() && step.is("filter", "choice"));
    }

    private static boolean namesTick(OutlineStep step) {
        return step.processor instanceof SetHeaderProcessor set && TickSource.HEADER.equals(set.getHeaderName());
    }

    /**
     * Returns the warnings for all the paths that lead to one job. It refuses nothing, because a route may name its
     * ticks in code.
     */
    static List<String> warningsOf(List<PathToTickStep> ways, String job, long catchUp) {
        List<String> warnings = new ArrayList<>();
        for (PathToTickStep way : ways) {
            if (way.step.period == null && !way.setsTime && !way.source.isKnown() && way.source.quartz() == null) {
                warnings.add("Route " + way.source.route().getRouteId()
                        + " uses oncePerTick, but its consumer has no schedule."
                        + " Each tick will fail unless the route sets the header scheduledFireTime. "
                        + TickNaming.ADVICE);
            }
        }
        if (catchUp > 0 && (ways.size() != 1 || ways.getFirst().firings().equals(Schedule.UNKNOWN))) {
            warnings.add(
                    "catchUp has no effect on the job " + SafeText.quoted(job) + ": it needs exactly one route that"
                            + " starts with a repeating scheduler and leaves the header scheduledFireTime alone");
        }
        return warnings;
    }

    Schedule firings() {
        return setsTime && step.period == null ? Schedule.UNKNOWN : source.schedule();
    }

    /** Returns what the job's schedule depends on, to detect a change. A mere restart of the step leaves it equal. */
    List<?> inputs() {
        return List.of(
                source.route(), mayFilter, setsTime, Optional.ofNullable(step.period), step.catchUp, step.repeat);
    }
}
