// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.simulation.Figures.Figure;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Steps the clocks of nodes by 1 ms to 10 days. In {@code guarded} a clock steps only where S-T4 can detect it: all
 * processes have sampled it, none starts within {@code maxTtl}, and a sample or a gap lies between two steps. A step
 * forward may be undone at any time.
 */
final class ClockSteps {

    private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

    private final SimulatedClient.World world;
    private final SplittableRandom random;
    private final RedlockOptions options;
    private final long windowNanos;
    private final Map<ModelServer, Long> nextStep = new HashMap<>();
    private final Map<ModelServer, Duration> daysAhead = new HashMap<>();
    private Predicate<ModelServer> isUsedByAll = server -> true;
    private long reachNanos;
    private long quietUntil;

    ClockSteps(SimulatedClient.World world, RedlockOptions options) {
        this.world = world;
        this.random = world.random();
        this.options = options;
        this.windowNanos = options.longestHold().toNanos();
    }

    /**
     * Lets a replicated server's clock step only while every process uses it. A new process could miss a step for
     * {@code reach} longer.
     */
    void onlyWhile(Predicate<ModelServer> usedByAll, Duration reach) {
        isUsedByAll = usedByAll;
        reachNanos = reach.toNanos();
    }

    /** The time until a process may start. One that starts right after a step cannot detect it. */
    long quietNanos() {
        return quietUntil - world.time().nanos();
    }

    /** The least time between two steps of one clock. A process that takes no sample for so long notices the gap. */
    long spacingNanos() {
        return windowNanos * 6 / 10;
    }

    /** Draws a size between 1 ms and an hour. Half of them lie near the drift or the ttl, where the rules change. */
    long drawMillis() {
        return switch (random.nextInt(4)) {
            case 0 -> 1 + random.nextLong(2 * options.drift().toMillis());
            case 1 -> 1 + random.nextLong(2 * options.ttl().toMillis());
            case 2 -> (long) Math.pow((double) HOUR_MILLIS, random.nextDouble());
            default -> HOUR_MILLIS;
        };
    }

    void any(ModelServer server) {
        long millis = drawMillis();
        int kind = random.nextInt(16);
        if (kind == 0
                && reachNanos == 0
                && !world.extras().contains(Extra.SENTINEL)
                && !world.extras().contains(Extra.CLUSTER)) {
            stepByDays(server);
        } else if (step(server, kind < 9 ? millis : -millis) && kind < 3) {
            long delay = random.nextLong(spacingNanos());
            note(server, delay);
            world.figures().count(Figure.CLOCK_STEP_UNDONE);
            world.time().schedule(() -> server.stepClock(Duration.ofMillis(-millis)), delay);
        }
    }

    /** Steps the clock unless {@code guarded} could miss that, and returns whether it did. */
    boolean step(ModelServer server, long millis) {
        boolean isSeen = world.time().nanos() >= nextStep.getOrDefault(server, 0L)
                && server.links().stream().allMatch(ModelNode::knowsClock);
        if (options.takeover() != Takeover.STRICT && !(isSeen && isUsedByAll.test(server))) {
            return false;
        }
        note(server, 0);
        server.stepClock(Duration.ofMillis(millis));
        world.figures().count(Figure.CLOCK_STEPPED);
        return true;
    }

    private void note(ModelServer server, long inNanos) {
        if (options.takeover() != Takeover.STRICT) {
            long at = world.time().nanos() + inNanos;
            nextStep.put(server, at + spacingNanos());
            quietUntil = Math.max(quietUntil, at + windowNanos + reachNanos);
        }
    }

    private void stepByDays(ModelServer server) {
        Duration ahead = Duration.ofHours(random.nextInt(2, 240));
        if (step(server, ahead.toMillis())) {
            daysAhead.merge(server, ahead, Duration::plus);
            world.figures().count(Figure.CLOCK_STEPPED_BY_DAYS);
        }
    }

    /** Nodes whose clocks differ by days form no quorum (S-F1), so all others catch up as soon as they may step. */
    void end() {
        Duration most = daysAhead.values().stream().max(Duration::compareTo).orElse(Duration.ZERO);
        for (ModelServer server : world.servers()) {
            long behind =
                    most.minus(daysAhead.getOrDefault(server, Duration.ZERO)).toMillis();
            for (int tries = 0; behind > 0 && tries < 1_000 && !step(server, behind); tries++) {
                world.time().pass(Duration.ofNanos(windowNanos / 8));
            }
        }
    }
}
