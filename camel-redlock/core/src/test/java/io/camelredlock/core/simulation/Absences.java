// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.simulation.Figures.Figure;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Pauses the holder of the lock or cuts it off, so that its lease comes into doubt (S-J0). Meanwhile the nodes often
 * get new data, or the holder's last commands are held up in the network.
 */
final class Absences {

    private final SimulatedClient.World world;
    private final List<SimulatedClient> clients;
    private final SplittableRandom random;
    private final long holdNanos;
    private List<Runnable> events = List.of();
    private boolean over;

    Absences(SimulatedClient.World world, List<SimulatedClient> clients, RedlockOptions options, SchedulePlan plan) {
        this.world = world;
        this.clients = clients;
        this.random = new SplittableRandom(41 * plan.seed());
        this.holdNanos = options.longestHold().toNanos();
    }

    /** Up to two of these events happen during each absence. */
    void begin(List<Runnable> meanwhile) {
        events = meanwhile;
        within(holdNanos / 4, this::strike);
    }

    void end() {
        over = true;
    }

    private void strike() {
        SimulatedClient holder =
                clients.stream().filter(this::holds).findFirst().orElse(null);
        if (holder == null) {
            within(holdNanos / 4, this::strike);
            return;
        }
        long ttlNanos = holder.redlock().options().ttl().toNanos();
        long nanos = random.nextLong(ttlNanos / 2, ttlNanos + holdNanos);
        takeAway(holder, nanos);
        for (int left = events.isEmpty() ? 0 : random.nextInt(3); left > 0; left--) {
            within(nanos, events.get(random.nextInt(events.size())));
        }
        world.time().schedule(() -> within(holdNanos, this::strike), nanos);
    }

    private boolean holds(SimulatedClient client) {
        String member = client.redlock().options().memberId();
        return world.servers().stream().anyMatch(server -> server.isHeldBy(member, world.lock(), 0));
    }

    private void takeAway(SimulatedClient holder, long nanos) {
        List<ModelNode> links = holder.links();
        switch (random.nextInt(4)) {
            case 0 -> {
                world.figures().count(Figure.CONNECTION_CUT);
                links.forEach(link -> link.down(true));
                world.time().schedule(() -> links.forEach(link -> link.down(false)), nanos);
            }
            case 1 -> {
                world.figures().count(Figure.NODE_FROZEN);
                links.forEach(ModelNode::freeze);
                world.time().schedule(() -> links.forEach(ModelNode::thaw), nanos);
            }
            default -> {
                world.figures().count(Figure.PROCESS_PAUSED);
                holder.pause(Duration.ofNanos(nanos));
            }
        }
    }

    private void within(long nanos, Runnable event) {
        world.time()
                .schedule(
                        () -> {
                            if (!over) {
                                event.run();
                            }
                        },
                        random.nextLong(nanos));
    }
}
