// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelOutage;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.simulation.Figures.Figure;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Injects the faults of a {@link Simulation}: at random moments, and in half of the schedules right after a command.
 */
final class Faults {

    /**
     * The faults that may happen.
     *
     * @param takeover in which no fault may be outside its promise
     * @param forget whether data is lost
     * @param step whether clocks of nodes step
     */
    record Scope(Takeover takeover, boolean forget, boolean step) {}

    private static final long MILLI = 1_000_000;
    private static final int SOON_MILLIS = 60;

    private final Scope scope;
    private final SplittableRandom random;
    private final VirtualTime time;
    private final List<ModelServer> servers;
    private final Figures figures;
    private final SimulatedClient.World world;
    private final ClockSteps steps;

    private Consumer<SimulatedClient> crash = client -> {};
    private List<SimulatedClient> clients = List.of();
    private int stretch;
    private long ttlMillis;
    private long calmNanos;
    private int rarity;
    private boolean hitting;
    private boolean over;

    Faults(Scope scope, SimulatedClient.World world, ClockSteps steps) {
        this.scope = scope;
        this.world = world;
        this.steps = steps;
        this.random = world.random();
        this.time = world.time();
        this.servers = world.servers();
        this.figures = world.figures();
    }

    /** {@code ending} kills a process. */
    void begin(List<SimulatedClient> live, RedlockOptions options, Consumer<SimulatedClient> ending) {
        crash = ending;
        clients = live;
        stretch = stretch(options);
        ttlMillis = options.ttl().toMillis();
        calmNanos = world.extras().contains(Extra.NEW_NAMES) ? stretch * Simulation.LENGTH.toNanos() / 2 : 0;
        // A double fault or an outage needs a holder and a fail-over a leader, and frequent faults would leave none.
        rarity = world.extras().contains(Extra.DOUBLE_FAULTS) || world.isAboutWork()
                ? 8
                : scope.takeover().hasRollCall() ? 3 : 1;
        if (scope.takeover().hasRollCall() && !world.extras().contains(Extra.LEADERS)) {
            rarity *= 1 + random.nextInt(4); // A roll call needs all members.
        }
        plan();
        if (random.nextInt(8) < 5) { // some of these schedules see no hit
            servers.subList(0, world.faultyNodes()).forEach(server -> server.whenExecuted(() -> aim(server)));
        }
    }

    /**
     * By how much a schedule and its faults are slowed down for the long ttls of {@code mixedTtl} and {@code
     * rollCall}.
     */
    static int stretch(RedlockOptions options) {
        return options.mixedTtl() ? 7 : options.takeover().hasRollCall() ? 4 : 1;
    }

    private void plan() {
        time.schedule(this::any, between(20, 600) * rarity * stretch);
    }

    /** Ends all faults. */
    void end() {
        over = true;
    }

    private void any() {
        if (over) {
            return;
        }
        ModelServer server = servers.get(random.nextInt(world.faultyNodes()));
        if (mayLoseData() && world.extras().contains(Extra.CACHE)) {
            servers.forEach(each -> each.evict(world.lock(), 0));
            figures.count(Figure.KEY_EVICTED);
        }
        if (mayLoseData() && random.nextInt(5) == 0) {
            data(server);
        } else {
            network(server);
        }
        plan();
    }

    /** A fault may undo a command on one node before the others have executed it. */
    private void aim(ModelServer server) {
        if (random.nextInt(100 * rarity * rarity) == 0) {
            time.schedule(() -> hit(server), random.nextInt(SOON_MILLIS) * MILLI);
        }
    }

    private void hit(ModelServer server) {
        if (over) {
            return;
        }
        if (!hitting) {
            hitting = true;
            figures.count(Figure.HIT_SCHEDULES);
        }
        if (mayLoseData()) {
            data(server);
        } else {
            network(server);
        }
    }

    private boolean mayLoseData() {
        return scope.forget() && time.nanos() >= calmNanos;
    }

    private void network(ModelServer server) {
        if (clients.isEmpty()) {
            return;
        }
        SimulatedClient client = clients.get(random.nextInt(clients.size()));
        ModelNode link = client.links().get(random.nextInt(world.faultyNodes()));
        long until = stretch * between(20, 2_000);
        switch (count(Figure.NODE_FROZEN, world.sparesMajority() ? Figure.CONNECTION_SLOW : Figure.PROCESS_CRASHED)) {
            case NODE_FROZEN -> everywhere(server, ModelNode::freeze, ModelNode::thaw, until);
            case NODE_CUT_OFF -> everywhere(server, each -> each.down(true), each -> each.down(false), until);
            case WRITES_REFUSED -> Outages.interrupt(world, server, ModelOutage.Kind.REFUSES_WRITES, until);
            case CONNECTION_CUT -> oneLink(() -> link.down(true), () -> link.down(false), until);
            case REPLIES_LOST -> oneLink(() -> link.loseReplies(true), () -> link.loseReplies(false), until);
            case CONNECTION_SLOW ->
                oneLink(() -> link.delay(this::longDelay), () -> link.delay(client::shortDelay), until);
            case PROCESS_PAUSED -> client.pause(Duration.ofNanos(between(20, (int) (3 * ttlMillis))));
            default -> crash.accept(client);
        }
    }

    /** Damages the server's data or steps its clock. */
    void data(ModelServer server) {
        if (scope.step() && random.nextInt(3) == 0) {
            steps.any(server);
            return;
        }
        if (world.extras().contains(Extra.EVICTIONS)
                && (world.extras().contains(Extra.CACHE) ? random.nextInt(8) > 0 : random.nextBoolean())) {
            evict(server);
        } else if (!world.extras().contains(Extra.KEPT_LEDGERS)) {
            loseData(server);
        }
    }

    private void loseData(ModelServer server) {
        if (world.extras().contains(Extra.UNUSED_SERVERS)
                && !world.extras().contains(Extra.EVICTIONS)
                && random.nextInt(4) == 0) {
            server.flush();
            resetStatistics(server);
            return;
        }
        // An old snapshot has the same marker, so only the ids would reveal it (S-T9).
        if (random.nextInt(8) == 0 && scope.takeover() != Takeover.MARKER) {
            server.save(); // does no harm before it is read again
            return;
        }
        boolean guarded =
                scope.takeover() != Takeover.STRICT; // guarded misses a key that vanishes with its metadata (S-T3)
        switch (count(Figure.NODE_RESTARTED_EMPTY, guarded ? Figure.KEY_DELETED : Figure.KEY_AND_META_DELETED)) {
            case NODE_RESTARTED_EMPTY -> restart(server, server::forget);
            case NODE_RESTARTED -> restart(server, server::restart);
            case NODE_REWOUND -> restart(server, server::rewind);
            case NODE_FLUSHED -> server.flush();
            case NODE_DATA_REPLACED -> server.replaceData();
            case KEY_DELETED -> server.delete(target());
            default -> server.deleteAll(world.lock());
        }
    }

    private void evict(ModelServer server) {
        int any = random.nextInt(
                world.extras().contains(Extra.KEPT_LEDGERS) ? ModelServer.LEDGER : 2 * ModelServer.LEDGER);
        int keys = switch (random.nextInt(4)) {
            case 0 -> any;
            case 1 -> Integer.lowestOneBit(any);
            default -> ModelServer.KEY_AND_HASH;
        };
        boolean hitsOther = world.extras().contains(Extra.SEVERAL_RESOURCES) && random.nextBoolean();
        Resource resource = hitsOther ? LockUser.OTHER_LOCK : target();
        figures.add(
                Figure.LISTED_LOCK_EVICTED,
                server.isHeld(resource)
                                && keys == ModelServer.KEY_AND_HASH
                                && server.data().sinceMillis() != 0
                        ? 1
                        : 0);
        server.evict(resource, keys);
        if (random.nextInt(4) == 0) {
            server.evictOthers(random.nextInt(1, 8));
        }
        figures.count(Figure.KEY_EVICTED);
        if (scope.takeover() == Takeover.ROLL_CALL && random.nextBoolean()) {
            server.evictRoll();
        }
    }

    private Resource target() {
        boolean hitsLeader = world.extras().contains(Extra.LEADERS)
                || (scope.takeover() == Takeover.ROLL_CALL && random.nextInt(4) == 0);
        return hitsLeader ? SimulatedCandidate.LEADERSHIP : world.lock();
    }

    private void resetStatistics(ModelServer server) {
        server.stats().reset();
        figures.count(Figure.STATISTICS_RESET);
    }

    /** One of the faults in this range, which is counted. */
    private Figure count(Figure first, Figure last) {
        List<Figure> range = List.copyOf(EnumSet.range(first, last));
        Figure chosen = range.get(random.nextInt(range.size()));
        figures.count(chosen);
        return chosen;
    }

    private void restart(ModelServer server, Runnable change) {
        change.run();
        everywhere(server, each -> each.down(true), each -> each.down(false), between(1, 200));
    }

    private void everywhere(ModelServer server, Consumer<ModelNode> begin, Consumer<ModelNode> end, long until) {
        server.links().forEach(begin);
        time.schedule(() -> server.links().forEach(end), until);
    }

    private void oneLink(Runnable begin, Runnable end, long until) {
        begin.run();
        time.schedule(end, until);
    }

    private long longDelay() {
        return between(0, (int) (3 * ttlMillis));
    }

    private long between(int fromMillis, int toMillis) {
        return fromMillis * MILLI + random.nextInt((toMillis - fromMillis) * 1000) * 1000L;
    }
}
