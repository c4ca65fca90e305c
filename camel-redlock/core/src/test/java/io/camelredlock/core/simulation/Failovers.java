// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.ModelWitness;
import io.camelredlock.core.simulation.Figures.Figure;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;

/**
 * The faults of replicated nodes: fail-overs, two writable masters, late or restarted witnesses, stale addresses,
 * moving slots.
 */
final class Failovers {

    private final SimulatedClient.World world;
    private final SplittableRandom random;
    private final List<SimulatedClient> clients;
    private final ModelGroup.Kind kind;
    private final List<ModelGroup> groups;
    private final Duration window;
    private final boolean twoCellsShareAShard;
    private final boolean aimsAtLeader;
    private boolean keepsReplica;
    private boolean hasRollCall;
    private long calmUntil;
    private boolean over;

    /** Gives each server of the world a replica, and keeps the present masters in the world's list. */
    Failovers(SimulatedClient.World world, ModelGroup.Kind kind, List<SimulatedClient> clients, Duration window) {
        this.world = world;
        this.random = world.random();
        this.clients = clients;
        this.kind = kind;
        this.window = window;
        aimsAtLeader = world.extras().contains(Extra.LEADERS);
        groups = world.servers().stream()
                .map(server -> new ModelGroup(world.time(), kind, server))
                .toList();
        groups.forEach(group -> world.referee().watch(group.standby()));
        twoCellsShareAShard = kind == ModelGroup.Kind.CLUSTER && !world.sparesMajority() && random.nextInt(4) == 0;
    }

    void begin(Takeover mode) {
        hasRollCall = mode.hasRollCall();
        if (!kind.failsOver()) {
            return;
        }
        // Frequent faults would leave no holder that a roll call could keep.
        int rarity = hasRollCall && random.nextInt(4) > 0 ? 5 : 1;
        rarity *= hasRollCall && !aimsAtLeader ? 4 : 1;
        repeat(rarity * (random.nextBoolean() ? 4 : kind.hasWitnesses() ? 12 : 24), this::failOver);
        repeat(1, this::replicate);
        if (!world.sparesMajority()) {
            repeat(rarity * 2, this::misinformClient);
        }
        if (kind == ModelGroup.Kind.SENTINEL) {
            repeat(rarity * 4, this::restartSentinel);
            repeat(rarity * 4, this::resetSentinel);
            repeat(1, this::greet);
        } else if (kind == ModelGroup.Kind.CLUSTER) {
            repeat(12, this::migrate);
        } else {
            repeat(hasRollCall && !aimsAtLeader ? 16 : 4, this::swingBack);
        }
    }

    /**
     * Adds the faults that endanger a roll call (S-P). {@code restart} replaces a process by a new one. A replaced
     * master that keeps a second replica does not show a return of the address, so the address must not return then.
     */
    void beginRollCall(Consumer<SimulatedClient> restart) {
        repeat(24, group -> restartAny(restart));
        if (kind.failsOver()) {
            repeat(aimsAtLeader ? 6 : 40, this::leaveRivalsBehind);
            keepsReplica = !kind.hasWitnesses() && random.nextBoolean();
            if (keepsReplica) {
                groups.forEach(ModelGroup::addSpareReplica);
            }
            groups.forEach(group -> group.noticeLossAfter(Duration.ofNanos(random.nextLong(window.toNanos() / 2))));
            repeat(aimsAtLeader || world.isAboutWork() ? 8 : 2, group -> {
                if (clients.stream()
                        .allMatch(client -> client.redlock().rollCallObstacle().isPresent())) {
                    return; // No member could end a roll call now.
                }
                if (random.nextInt(6) == 0) {
                    restartAny(restart);
                }
                within(0.3, () -> maintain(group, restart));
            });
        }
    }

    /** Begins a planned fail-over, or replaces a process. */
    void maintainOrRestart(Consumer<SimulatedClient> restart) {
        if (kind.failsOver() && random.nextInt(3) > 0) {
            maintain(groups.get(0), restart);
        } else {
            restartAny(restart);
        }
    }

    private void restartAny(Consumer<SimulatedClient> restart) {
        if (!clients.isEmpty()) {
            restart.accept(any(clients));
        }
    }

    /**
     * A planned fail-over. Most members follow soon, some stay behind, and one may start on a server that the others
     * skip.
     */
    private void maintain(ModelGroup group, Consumer<SimulatedClient> restart) {
        for (SimulatedClient client : clients) {
            Runnable check = () -> client.clock().receive(client.links().get(0).route()::checkSoon);
            if (random.nextInt(12) == 0) {
                long delayNanos = random.nextBoolean() ? -1 : 2 * window.toNanos();
                check.run();
                delay(client.links(), witness -> delayNanos);
                within(2, () -> delay(client.links(), witness -> 0));
            }
            within(0.2, check);
        }
        if (random.nextBoolean()) {
            group.demote();
        }
        failOver(group);
        within(0.05, group::converge);
        if (random.nextInt(5) == 0) {
            within(1, () -> restartAny(restart));
            within(1, () -> maintain(group, restart));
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
        if (isCalm()) {
            return;
        }
        world.figures().count(kind.hasWitnesses() ? Figure.FAILED_OVER : Figure.ADDRESS_MOVED);
        boolean isShared = twoCellsShareAShard && groups.indexOf(group) < 2;
        (isShared ? groups.subList(0, 2) : List.of(group)).forEach(this::promote);
    }

    /**
     * Cuts the leader off, so that its key on the old master expires soon after the fail-over that follows. The others
     * have just checked that master, and then get no news or stale news.
     */
    private void leaveRivalsBehind(ModelGroup group) {
        String holder = group.master()
                .server()
                .lastHolder(!aimsAtLeader && random.nextBoolean() ? world.lock() : SimulatedCandidate.LEADERSHIP);
        Map<Boolean, List<ModelNode>> links = clients.stream()
                .collect(Collectors.partitioningBy(
                        client -> client.redlock().options().memberId().equals(holder),
                        Collectors.mapping(client -> client.links().get(0), Collectors.toList())));
        List<ModelNode> leader = links.getOrDefault(true, List.of());
        List<ModelNode> rivals = links.getOrDefault(false, List.of());
        replicate(group);
        leader.forEach(link -> link.down(true));
        within(0.7, () -> {
            long delayNanos = random.nextBoolean() ? -1 : 2 * window.toNanos();
            rivals.forEach(link -> link.route().checkSoon());
            delay(rivals, witness -> delayNanos);
            failOver(group);
            leader.forEach(link -> link.down(false));
            within(3, () -> delay(rivals, witness -> 0));
        });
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
        boolean wasPromotion = group.standby().isReplica();
        if (hasRollCall && wasPromotion && random.nextInt(4) == 0) {
            group.standby()
                    .stepClock(Duration.ofNanos(-random.nextLong(window.toNanos() / 4))); // Tokens must still grow.
        }
        ModelGroup.Master master = group.failOver();
        world.servers().set(groups.indexOf(group), master.server());
        for (ModelWitness witness : group.witnesses()) {
            within(random.nextInt(3) == 0 ? 5 : 0.1, () -> witness.learn(master));
        }
        if (kind.hasWitnesses() || random.nextBoolean()) {
            within(random.nextInt(3) == 0 ? 0.1 : 12, () -> {
                if (!isCalm()) {
                    group.demote();
                }
            });
        }
        if (aimsAtLeader
                && kind == ModelGroup.Kind.ADDRESS
                && !keepsReplica
                && wasPromotion
                && random.nextInt(3) == 0) {
            within(0.9, () -> returnEarly(group, master));
        }
    }

    /** The address returns once, and the old master does not regain its replica while a leader may still hold there. */
    private void returnEarly(ModelGroup group, ModelGroup.Master promoted) {
        if (group.master().equals(promoted) && !group.standby().isReplica()) {
            world.figures().count(Figure.EARLY_RETURN);
            world.servers().set(groups.indexOf(group), group.failOver().server());
            calmUntil = world.time().nanos() + leftNanos();
        }
    }

    private boolean isCalm() {
        return world.time().nanos() < calmUntil;
    }

    /** The time after a move by which no lease relies on the server that the address has left. */
    private long leftNanos() {
        Duration probe = Collections.max(List.of(window, Duration.ofSeconds(4)));
        return ModelGroup.ADDRESS_LAG.plus(probe).plus(window).toNanos() / 50 * 51;
    }

    /**
     * An address returns to a master that was never demoted only where a new member can see that (S-D4): all clients
     * have left that server for the longest hold. With default options a flush would erase the record of the return.
     */
    private boolean mayReturn(ModelGroup group) {
        return kind == ModelGroup.Kind.ADDRESS
                && !keepsReplica
                && world.time().nanos() - group.master().sinceNanos() > leftNanos();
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
