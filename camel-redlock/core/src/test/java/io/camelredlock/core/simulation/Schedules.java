// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.Routes;
import io.camelredlock.core.simulation.Figures.Figure;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Runs a range of seeds on all cores, and sums up the results of each takeover mode. */
public final class Schedules {

    /** Of ten consecutive seeds, seven run in {@code guarded}, two in {@code strict} and one in {@code classic}. */
    private static final int MIX = 10;

    /** Of so many seeds, some run in a variant of {@code guarded} instead. */
    private static final int VARIANTS_EVERY = 40;

    private static final int IN_EVERY_BUILD = 1_000;

    private final Map<Takeover, Figures> figures = new TreeMap<>();
    private final Map<Long, String> violations = new TreeMap<>();
    private final Routes routes;
    private final String onlyMode = System.getProperty("simulation.mode", "").toUpperCase(Locale.ROOT);
    private final String onlyExtras = System.getProperty("simulation.extras", "");

    /**
     * The system properties {@code simulation.mode} and {@code simulation.extras} replace what the seeds would draw.
     */
    public Schedules(Routes routes) {
        this.routes = routes;
    }

    /** Runs the seeds that the system properties name, but only those whose plans pass the filter. */
    public Schedules run(Predicate<SchedulePlan> filter) {
        return run(Long.getLong("simulation.seed", 1), Long.getLong("simulation.schedules", IN_EVERY_BUILD), filter);
    }

    public Schedules run(long firstSeed, long count, Predicate<SchedulePlan> filter) {
        LongStream.range(firstSeed, firstSeed + count)
                .parallel()
                .mapToObj(this::plan)
                .filter(filter)
                .forEach(plan -> add(plan, Simulation.run(plan, routes)));
        return this;
    }

    private SchedulePlan plan(long seed) {
        long place = Math.floorMod(seed, MIX);
        Takeover trusting = switch (Math.floorMod(seed, VARIANTS_EVERY)) {
            case 0, 10, 20, 30 -> Takeover.ROLL_CALL;
            case 1 -> Takeover.MARKER;
            default -> Takeover.GUARDED;
        };
        Takeover drawn = place < 7 ? trusting : place < 9 ? Takeover.STRICT : Takeover.CLASSIC;
        return SchedulePlan.of(seed, onlyMode.isEmpty() ? drawn : Takeover.valueOf(onlyMode), onlyExtras);
    }

    private synchronized void add(SchedulePlan plan, Simulation.Result result) {
        figures.computeIfAbsent(plan.takeover(), first -> new Figures()).add(result.figures());
        if (!result.violations().isEmpty()) {
            violations.put(
                    plan.seed(),
                    plan + ": " + result.violations().stream().limit(3).toList());
        }
    }

    /** The sums of one mode. */
    public synchronized Figures figures(Takeover takeover) {
        return figures.getOrDefault(takeover, new Figures());
    }

    /** One line for each schedule with a violation, ordered by seed. */
    public synchronized List<String> violations() {
        return List.copyOf(violations.values());
    }

    /** Whether the mix is that of the build, and so large that every kind of fault must occur. */
    public boolean isRepresentative() {
        return onlyMode.isEmpty()
                && onlyExtras.isEmpty()
                && Long.getLong("simulation.schedules", IN_EVERY_BUILD) >= IN_EVERY_BUILD;
    }

    @Override
    public synchronized String toString() {
        StringBuilder text = new StringBuilder();
        violations.values().stream().limit(20).forEach(line -> text.append(line).append('\n'));
        figures.forEach((takeover, sums) -> text.append(takeover + " " + sums + "\n"));
        long schedules = figures.values().stream()
                .mapToLong(sums -> sums.of(Figure.SCHEDULES))
                .sum();
        return text + "schedules=" + schedules + " violations=" + violations.size();
    }
}
