// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.model.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** Delivers hand-over strings (S-O) to one, two or all processes, at once or late. */
final class Post {

    private static final long SOON_NANOS = 50_000_000;

    private final VirtualTime time;
    private final SplittableRandom random;
    private final List<SimulatedClient> clients;
    private final long lateNanos;

    /** {@code clients} is the changing list of live processes. */
    Post(VirtualTime time, SplittableRandom random, List<SimulatedClient> clients, Duration ttl) {
        this.time = time;
        this.random = random;
        this.clients = clients;
        this.lateNanos = 3 * ttl.toNanos();
    }

    void send(String handover, List<String> locks, boolean toAll) {
        if (toAll) {
            time.schedule(() -> List.copyOf(clients).forEach(client -> deliver(client, handover, locks)), 0);
            return;
        }
        int copies = random.nextInt(3) == 0 ? 2 : 1;
        for (int i = 0; i < copies; i++) {
            time.schedule(
                    () -> deliver(handover, locks), random.nextLong(random.nextInt(4) == 0 ? lateNanos : SOON_NANOS));
        }
    }

    private void deliver(String handover, List<String> locks) {
        if (!clients.isEmpty()) {
            deliver(clients.get(random.nextInt(clients.size())), handover, locks);
        }
    }

    private static void deliver(SimulatedClient client, String handover, List<String> locks) {
        client.clock().receive(() -> client.work().adopt(handover, locks));
    }
}
