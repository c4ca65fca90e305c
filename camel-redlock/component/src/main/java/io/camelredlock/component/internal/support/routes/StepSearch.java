// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Searches the steps that an exchange can {@link OutlineStep#reach reach} from a given step, also in called routes. It
 * works out each answer once, however many routes call that step. Thread-safe.
 *
 * <p>A search gives labels to the steps that it wants, and its answer for a step is all labels in that one's reach,
 * each with a step that has it. The context keeps the answers until a called route changes. So declare a search as a
 * constant, use few different labels, and let both functions depend only on the step and on other searches.
 *
 * @param accepted the steps that the search may pass
 * @param isPassing whether the functions depend on more, so that the answers last only until any route changes
 */
public record StepSearch(
        Predicate<OutlineStep> accepted, Function<OutlineStep, Collection<?>> labels, boolean isPassing) {

    /** Finds a {@code oncePerTick} step, which makes the route a job. */
    public static final StepSearch TICKS = beforeDeadLetters(
            step -> step.targets.stream().anyMatch(target -> StepUris.isTick(step.context(), target)));

    public static final StepSearch LOCKS = beforeDeadLetters(OutlineStep::isLock);

    /** Finds an aggregator. */
    public static final StepSearch AGGREGATORS = beforeDeadLetters(step -> step.is("aggregate"));

    public StepSearch(Predicate<OutlineStep> accepted, Function<OutlineStep, Collection<?>> labels) {
        this(accepted, labels, false);
    }

    /** Returns a search that gives all wanted steps the same label. */
    public static StepSearch of(Predicate<OutlineStep> accepted, Predicate<OutlineStep> wanted) {
        return new StepSearch(accepted, step -> wanted.test(step) ? List.of(true) : List.of());
    }

    public static StepSearch anywhere(Predicate<OutlineStep> wanted) {
        return of(_ -> true, wanted);
    }

    public static StepSearch beforeDeadLetters(Predicate<OutlineStep> wanted) {
        return of(step -> !step.isDeadLetterChannel(), wanted);
    }

    public boolean findsFrom(OutlineStep first) {
        return !answerFor(first).isEmpty();
    }

    /** Returns this search for functions that also ask other routes, or answer otherwise for a draft. */
    public StepSearch passing() {
        return new StepSearch(accepted, labels, true);
    }

    /**
     * Returns one step for each label, in the order of their text. Where routes share a called route, the order may be
     * that in which an earlier question has met them.
     */
    public List<OutlineStep> firstOfEach(OutlineStep first) {
        return answerFor(first).values().stream()
                .map(OutlineStep::latest)
                .distinct()
                .toList();
    }

    /** Whether the answer for one step holds for the other too, if the same steps follow them. */
    boolean treatsAlike(OutlineStep one, OutlineStep other) {
        return accepted.test(one)
                ? accepted.test(other)
                        && labelsOf(one).keySet().equals(labelsOf(other).keySet())
                : !accepted.test(other);
    }

    private Map<Object, OutlineStep> labelsOf(OutlineStep step) {
        Map<Object, OutlineStep> own = new LinkedHashMap<>();
        labels.apply(step).forEach(label -> own.put(label, step));
        return own;
    }

    /**
     * Returns all labels in the reach of the step, and stores the answers of the steps on the way. It passes the labels
     * backwards, because in a circle no step can wait for the answers of those after it.
     */
    private Map<Object, OutlineStep> answerFor(OutlineStep first) {
        Map<OutlineStep, Map<Object, OutlineStep>> answers =
                first.surroundings.answers().apply(this);
        Map<Object, OutlineStep> known = answers.get(first);
        if (known != null) {
            return known;
        }
        Map<OutlineStep, Map<Object, OutlineStep>> origins = new LinkedHashMap<>();
        List<OutlineStep> unanswered = first.reach(step -> {
            Map<Object, OutlineStep> answer = accepted.test(step) ? answers.get(step) : Map.of();
            origins.putIfAbsent(step, answer == null ? labelsOf(step) : answer);
            return answer == null;
        });
        Map<OutlineStep, List<OutlineStep>> earlier = new HashMap<>();
        for (OutlineStep step : unanswered) {
            for (OutlineStep next : step.next()) {
                earlier.computeIfAbsent(next, _ -> new ArrayList<>(1)).add(step);
            }
        }
        Map<OutlineStep, Map<Object, OutlineStep>> found = new HashMap<>();
        Deque<OutlineStep> behind = new ArrayDeque<>();
        origins.forEach((origin, answer) -> answer.forEach((label, bearer) -> {
            for (OutlineStep step = origin; step != null; step = behind.poll()) {
                if (found.computeIfAbsent(step, _ -> new LinkedHashMap<>(2)).putIfAbsent(label, bearer) == null) {
                    behind.addAll(earlier.getOrDefault(step, List.of()));
                }
            }
        }));
        origins.keySet().forEach(step -> answers.putIfAbsent(step, found.getOrDefault(step, Map.of())));
        return found.getOrDefault(first, Map.of());
    }
}
