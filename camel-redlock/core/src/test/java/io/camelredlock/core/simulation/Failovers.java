// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.ModelWitness;
import io.camelredlock.core.simulation.Figures.Figure;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;

/** The faults of replicated nodes: fail-overs, two writable masters, late or restarted witnesses, stale addresses, moving slots. */
final class Failovers {

    private final SimulatedClient.World world;
    private final SplittableRandom random;
    private final List<SimulatedClient> clients;
    private final ModelGroup.Kind kind;
    private final List<ModelGroup> groups;
    private final Duration window;
    private final boolean twoCellsShareAShard;
    private boolean over;

    /** Gives each server of the world a replica, and keeps the present masters in the world's list. */
    Failovers(SimulatedClient.World world, ModelGroup.Kind kind, List<SimulatedClient> clients, Duration window) {
        this.world = world;
        this.random = world.random();
        this.clients = clients;
        this.kind = kind;
        this.window = window;
        groups = world.servers().stream()
                .map(server -> new ModelGroup(world.time(), kind, server))
                .toList();
        groups.forEach(group -> world.referee().watch(group.standby()));
        twoCellsShareAShard = kind == ModelGroup.Kind.CLUSTER && !world.sparesMajority() && random.nextInt(4) == 0;
    }

    void begin() {
        if (kind == ModelGroup.Kind.FIXED) {
            return;
        }
        repeat(random.nextBoolean() ? 4 : kind.hasWitnesses() ? 12 : 24, this::failOver);
        repeat(1, this::replicate);
        if (!world.sparesMajority()) {
            repeat(2, this::misinformClient);
        }
        if (kind == ModelGroup.Kind.SENTINEL) {
            repeat(4, this::restartSentinel);
            repeat(4, this::resetSentinel);
            repeat(1, this::greet);
        } else if (kind == ModelGroup.Kind.CLUSTER) {
            repeat(12, this::migrate);
        } else {
            repeat(4, this::swingBack);
        }
    }

    List<ModelGroup> groups() {
        return groups;
    }

    /** Ends all faults. Replaced masters stay writable. */
    void end() {
        over = true;
        for (ModelGroup group : groups) {
            group.converge();
            group.master().server().migrating(false);
        }
        clients.forEach(client -> delay(client.links(), witness -> 0));
    }

    private void failOver(ModelGroup group) {
        world.figures().count(kind.hasWitnesses() ? Figure.FAILED_OVER : Figure.ADDRESS_MOVED);
        boolean isShared = twoCellsShareAShard && groups.indexOf(group) < 2;
        (isShared ? groups.subList(0, 2) : List.of(group)).forEach(this::promote);
    }

    private void promote(ModelGroup group) {
        if (random.nextBoolean()) {
            replicate(group);
        }
        if (!kind.hasWitnesses() && !mayReturn(group)) {
            group.demote();
        }
        if (!group.standby().isReplica()) {
            world.figures().count(kind.hasWitnesses() ? Figure.MASTER_NAMED_AGAIN : Figure.ADDRESS_RETURNED);
        }
        ModelGroup.Master master = group.failOver();
        world.servers().set(groups.indexOf(group), master.server());
        for (ModelWitness witness : group.witnesses()) {
            within(random.nextInt(3) == 0 ? 5 : 0.1, () -> witness.learn(master));
        }
        if (kind.hasWitnesses() || random.nextBoolean()) {
            within(random.nextInt(3) == 0 ? 0.1 : 12, group::demote);
        }
    }

    /**
     * An address returns to a master that was never demoted only where a new member can see that (S-D4): all clients have left that
     * server for the longest hold. With default options a flush would erase the record of the return.
     */
    private boolean mayReturn(ModelGroup group) {
        Duration probe = Collections.max(List.of(window, Duration.ofSeconds(4)));
        long leftNanos = ModelGroup.ADDRESS_LAG.plus(probe).plus(window).toNanos() / 50 * 51;
        return kind == ModelGroup.Kind.ADDRESS
                && world.time().nanos() - group.master().sinceNanos() > leftNanos;
    }

    private void swingBack(ModelGroup group) {
        if (!group.standby().isReplica() && mayReturn(group)) {
            failOver(group);
        }
    }

    private void replicate(ModelGroup group) {
        if (group.standby().isReplica()) {
            group.demote();
        }
    }

    /** One client reaches only some witnesses, or gets their answers late, but still reaches the servers. */
    private void misinformClient(ModelGroup group) {
        if (clients.isEmpty()) {
            return;
        }
        List<ModelNode> all = any(clients).links();
        List<ModelNode> links = random.nextBoolean() ? all : List.of(all.get(groups.indexOf(group)));
        int affected = random.nextBoolean() ? -1 : random.nextInt();
        long longest = random.nextBoolean() ? 0 : 1 + random.nextLong(2 * window.toNanos());
        delay(
                links,
                witness ->
                        (affected >> witness & 1) == 0 ? 0 : longest == 0 ? -1 : random.nextLong(longest / 2, longest));
        world.figures().count(Figure.CLIENT_MISINFORMED);
        within(4, () -> delay(links, witness -> 0));
    }

    private static void delay(List<ModelNode> links, IntToLongFunction nanos) {
        links.forEach(link -> link.route().delayAnswers(nanos));
    }

    /** One at a time: nothing is promised if a majority forgets the master. */
    private void restartSentinel(ModelGroup group) {
        if (group.listed().stream().allMatch(ModelWitness::hasRecovered)) {
            any(group.listed()).restart(group.listed(), window);
            world.figures().count(Figure.SENTINEL_RESTARTED);
        }
    }

    private void resetSentinel(ModelGroup group) {
        any(group.listed()).reset();
        world.figures().count(Figure.SENTINEL_RESET);
    }

    private void greet(ModelGroup group) {
        ModelWitness sender = any(group.listed());
        for (ModelWitness witness : group.listed()) {
            if (!witness.hasRecovered()) {
                witness.helloFrom(sender);
            }
        }
    }

    private void migrate(ModelGroup group) {
        ModelServer source = group.master().server();
        source.migrating(true);
        world.figures().count(Figure.SLOT_MIGRATED);
        within(2, () -> {
            source.migrating(false);
            if (random.nextBoolean()) {
                promote(group);
            }
        });
    }

    private void repeat(double windows, Consumer<ModelGroup> fault) {
        within(windows, () -> {
            fault.accept(any(groups.subList(0, world.faultyNodes())));
            repeat(windows, fault);
        });
    }

    private void within(double windows, Runnable event) {
        world.time()
                .schedule(
                        () -> {
                            if (!over) {
                                event.run();
                            }
                        },
                        random.nextLong((long) (windows * window.toNanos())));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
