// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The liveness referee. At the end of a schedule a quorum becomes healthy, and every process releases and acquires once
 * more. Some waiter must succeed within each longest legal wait.
 */
final class Recovery {

    private static final Duration STEP = Duration.ofMillis(20);

    /** Pauses between attempts, and attempts in which contenders divide the nodes among themselves. */
    private static final Duration ATTEMPTS = Duration.ofSeconds(5);

    private final SimulatedClient.World world;
    private final List<SimulatedClient> clients;
    private final long longestNanos;

    /** {@code clients} are the live processes. */
    Recovery(SimulatedClient.World world, List<SimulatedClient> clients, Duration longest) {
        this.world = world;
        this.clients = List.copyOf(clients);
        this.longestNanos = longest.toNanos();
    }

    /**
     * A delayed message or a paused process can be 3 ttl late, and its keys last for {@code maxTtl}. A takeover wait
     * may follow.
     */
    static Duration longestWait(RedlockOptions options, ModelGroup.@Nullable Kind topology) {
        Duration leftOver = options.ttl().multipliedBy(3).plus(options.longestMaxTtl());
        Duration takeover = options.takeover() == Takeover.CLASSIC ? Duration.ZERO : options.longestHold();
        Duration suspicion = options.takeover().hasRollCall() && topology != null && !topology.hasWitnesses()
                ? lag(options, topology).multipliedBy(2).plus(options.longestHold()) // S-J8
                : Duration.ZERO;
        return leftOver.plus(takeover)
                .plus(suspicion)
                .plus(topology == null ? Duration.ZERO : lag(options, topology))
                .plus(ATTEMPTS);
    }

    /**
     * The time until a restarted Sentinel counts (S-M5), or until all clients have left the former master of an address
     * (S-D3).
     */
    private static Duration lag(RedlockOptions options, ModelGroup.Kind topology) {
        Duration probe = Collections.max(List.of(options.longestMaxTtl(), Duration.ofSeconds(4)));
        return switch (topology) {
            case SENTINEL -> options.longestHold();
            case CLUSTER, NEVER_MOVES -> Duration.ZERO;
            case ADDRESS -> probe.plus(ModelGroup.ADDRESS_LAG);
            // On a fixed address, a restart and a clock step together can look like a return (S-D4).
            case ADDRESS_BY_DEFAULT, FIXED -> probe.plusSeconds(60);
        };
    }

    /**
     * Makes a quorum healthy that excludes the {@code misled} nodes. If {@code othersDie}, the remaining nodes fall
     * silent.
     */
    void heal(List<ModelServer> misled, boolean othersDie) {
        List<ModelServer> order = new ArrayList<>(world.servers());
        order.removeAll(misled);
        order.addAll(misled);
        int quorum = order.size() / 2 + 1;
        for (ModelServer server : order) {
            server.outage().end();
            boolean isWell = order.indexOf(server) < quorum || !othersDie;
            for (SimulatedClient client : clients) {
                heal(client, client.links().get(world.servers().indexOf(server)), isWell);
            }
        }
    }

    private static void heal(SimulatedClient client, ModelNode link, boolean isWell) {
        if (isWell) {
            link.thaw();
            link.down(false);
            link.loseReplies(false);
            link.delay(client::shortDelay);
        } else {
            link.freeze();
        }
    }

    /** Returns the violations of liveness. */
    List<String> run() {
        if (world.extras().contains(Extra.EVICTIONS)) {
            world.servers().forEach(this::evictOrphan);
        }
        clients.forEach(client -> client.clock().receive(client.work()::wantOnceMore));
        List<String> missing = missing();
        long since = world.time().nanos();
        while (!missing.isEmpty() && world.time().nanos() - since <= longestNanos) {
            int grants = grantsInBursts();
            world.time().pass(STEP);
            List<String> now = missing();
            if (now.size() < missing.size() || grantsInBursts() > grants) {
                since = world.time().nanos();
            }
            missing = now;
        }
        if (!missing.isEmpty()) {
            missing.add(0, "somebody waits for longer than " + Duration.ofNanos(longestNanos) + kept());
        }
        missing.addAll(world.answers().overdue());
        return missing;
    }

    /** No burst begins during the recovery, so these grants cannot hide a last request that starves. */
    private int grantsInBursts() {
        return clients.stream()
                .mapToInt(client -> client.work().grantsInBursts())
                .sum();
    }

    /**
     * A key whose hash was evicted looks like another library's, so no script cuts it after the clock was set back
     * (S-T4).
     */
    private void evictOrphan(ModelServer server) {
        for (Resource lock : List.of(world.lock(), LockUser.OTHER_LOCK, LockUser.secondPermit(world.lock()))) {
            if (server.lastHolder(lock).isEmpty()
                    && server.timeLeft(lock).orElse(Duration.ZERO).toNanos() > longestNanos) {
                server.evict(lock, ModelServer.KEY_AND_HASH);
            }
        }
    }

    /** Describes the keys on the nodes, for the failure message. */
    private String kept() {
        StringBuilder kept = new StringBuilder();
        for (ModelServer server : world.servers()) {
            for (Resource resource : List.of(LockUser.LOCK, LockUser.OTHER_LOCK, SimulatedCandidate.LEADERSHIP)) {
                server.timeLeft(resource)
                        .ifPresent(left -> kept.append(", " + server.name() + " keeps " + resource + " for " + left));
            }
        }
        return kept.toString();
    }

    private List<String> missing() {
        List<String> missing = new ArrayList<>();
        for (SimulatedClient client : clients) {
            if (!client.work().missing().isEmpty()) {
                missing.add(client.work().missing());
            }
        }
        return missing;
    }
}
