// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.model.ModelOutage;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.simulation.Figures.Figure;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** Lets all nodes hang, refuse writes, go down or restart at once, often for long enough to end every lease. */
final class Outages {

    private static final List<ModelOutage.Kind> KINDS = List.of(ModelOutage.Kind.values());

    private final SimulatedClient.World world;
    private final SplittableRandom random;
    private final long ttlNanos;
    private final boolean mayRestart;
    private boolean over;

    Outages(SimulatedClient.World world, SchedulePlan plan, Duration ttl) {
        this.world = world;
        this.random = new SplittableRandom(29 * plan.seed());
        this.ttlNanos = ttl.toNanos();
        this.mayRestart = plan.losesData() && !plan.extras().contains(Extra.KEPT_LEDGERS);
    }

    void begin() {
        world.time().schedule(this::strike, random.nextLong(4 * ttlNanos));
    }

    void end() {
        over = true;
    }

    private void strike() {
        if (over) {
            return;
        }
        ModelOutage.Kind kind = KINDS.get(random.nextInt(KINDS.size()));
        List<ModelServer> servers = List.copyOf(world.servers());
        long nanos = random.nextLong(ttlNanos / 10, 2 * ttlNanos);
        servers.forEach(server -> interrupt(world, server, kind, nanos));
        if (kind == ModelOutage.Kind.IS_DOWN && mayRestart && random.nextInt(3) > 0) {
            boolean isEmpty = random.nextBoolean();
            servers.forEach(isEmpty ? ModelServer::forget : ModelServer::restart);
            world.figures().count(isEmpty ? Figure.NODE_RESTARTED_EMPTY : Figure.NODE_RESTARTED);
        }
        world.figures().count(Figure.OUTAGE);
        world.time().schedule(this::begin, nanos);
    }

    /** Begins an outage of one server, unless it has one. */
    static void interrupt(SimulatedClient.World world, ModelServer server, ModelOutage.Kind kind, long nanos) {
        if (!server.outage().isOn()) {
            world.referee().work().outage(server, kind, nanos);
            server.outage().begin(kind);
            world.time().schedule(server.outage()::end, nanos);
        }
    }
}
