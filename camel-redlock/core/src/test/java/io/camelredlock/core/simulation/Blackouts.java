// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.simulation.Figures.Figure;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;

/** Kills all processes of a roll call at once, so that their successors find only the lines of dead members (S-P7). */
final class Blackouts {

    private final SimulatedClient.World world;
    private final List<SimulatedClient> clients;
    private final SchedulePlan plan;
    private final SplittableRandom random;
    private final long holdNanos;
    private long admittedCallNanos;
    private long lastSignOfDeadNanos;
    private boolean over;

    Blackouts(SimulatedClient.World world, List<SimulatedClient> clients, RedlockOptions options, SchedulePlan plan) {
        this.world = world;
        this.clients = clients;
        this.plan = plan;
        this.random = new SplittableRandom(23 * plan.seed());
        this.holdNanos = options.longestHold().toNanos();
    }

    /** Most schedules have no blackout, because a roll call needs running members. {@code start} starts a process. */
    void begin(Consumer<Function<SimulatedClient, SimulatedClient.Work>> start) {
        if (plan.hasOnlyCrashes() || (plan.hasRollCall() && random.nextInt(4) == 0)) {
            repeat(start, random.nextInt(2, 8) * holdNanos);
        }
    }

    private void repeat(Consumer<Function<SimulatedClient, SimulatedClient.Work>> start, long withinNanos) {
        Runnable blackout = () -> {
            if (over) {
                return;
            }
            for (SimulatedClient client : clients) {
                client.kill();
                world.figures().count(Figure.PROCESS_CRASHED);
                world.time().schedule(() -> start.accept(client.working()), random.nextLong(withinNanos / 2));
            }
            clients.clear();
            lastSignOfDeadNanos = admittedCallNanos;
            repeat(start, withinNanos);
        };
        world.time().schedule(blackout, random.nextLong(withinNanos));
    }

    /**
     * Tells the referee of a new process how long the dead have been silent, if nothing else can delay that process.
     */
    void started(SimulatedClient client) {
        if (!plan.hasOnlyCrashes()) {
            return;
        }
        client.links().get(0).refuse(command -> {
            if (command.verb() == Verb.ROLL && command.tokens().get(2).value().contains(" admitted")) {
                admittedCallNanos = world.time().nanos();
            }
            return false;
        });
        Duration lag = plan.topology() == ModelGroup.Kind.ADDRESS ? ModelGroup.ADDRESS_LAG : Duration.ZERO;
        client.waits()
                .expectAdmission(client.redlock(), Duration.ofNanos(world.time().nanos() - lastSignOfDeadNanos), lag);
    }

    void end() {
        over = true;
    }
}
