// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.internal.time.Allowance;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The end of a schedule: a quorum of nodes is well from now on, everybody gives back what it holds and wants to hold once more.
 * Nobody may wait for longer than the longest legal wait while nobody else gets anything either.
 */
final class Recovery {

    private static final Duration STEP = Duration.ofMillis(20);

    /** Pauses between attempts, and attempts in which contenders divide the nodes among themselves. */
    private static final Duration ATTEMPTS = Duration.ofSeconds(5);

    private final SimulatedClient.World world;
    private final List<SimulatedClient> clients;
    private final long patienceNanos;

    /** {@code clients}: those who live. */
    Recovery(SimulatedClient.World world, List<SimulatedClient> clients, Duration patience) {
        this.world = world;
        this.clients = List.copyOf(clients);
        this.patienceNanos = patience.toNanos();
    }

    /**
     * A message of the past or a process that wakes can come 3 ttl late, and what it leaves on the nodes lives for {@code maxTtl}.
     * Then a new holder may have to wait for as long as an earlier one may hold, but not in classic.
     */
    static Duration longestWait(RedlockOptions options, ModelGroup.@Nullable Kind topology) {
        Duration leftOver = options.ttl().multipliedBy(3).plus(options.longestMaxTtl());
        Duration takeover = options.takeover() == Takeover.CLASSIC ? Duration.ZERO : Allowance.longestHold(options);
        Duration lag = topology == ModelGroup.Kind.ADDRESS
                ? options.longestMaxTtl().plus(ModelGroup.ADDRESS_LAG)
                : Duration.ZERO;
        return leftOver.plus(takeover).plus(lag).plus(ATTEMPTS);
    }

    /**
     * A quorum is well from now on.
     *
     * @param misled a minority that can be no part of it
     * @param othersDie whether all the others are silent for good
     */
    void heal(List<ModelServer> misled, boolean othersDie) {
        List<ModelServer> order = new ArrayList<>(world.servers());
        order.removeAll(misled);
        order.addAll(misled);
        int quorum = order.size() / 2 + 1;
        for (ModelServer server : order) {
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

    /** What did not come to pass in time. */
    List<String> run() {
        clients.forEach(client -> client.clock().receive(client.work()::wantOnceMore));
        List<String> missing = missing();
        long since = world.time().nanos();
        while (!missing.isEmpty() && world.time().nanos() - since <= patienceNanos) {
            world.time().pass(STEP);
            List<String> now = missing();
            since = now.size() < missing.size() ? world.time().nanos() : since;
            missing = now;
        }
        if (!missing.isEmpty()) {
            missing.add(0, "somebody waits for longer than " + Duration.ofNanos(patienceNanos) + kept());
        }
        missing.addAll(world.answers().overdue());
        return missing;
    }

    /** What the nodes say of the locks and the leadership, for whoever looks for the cause. */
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
