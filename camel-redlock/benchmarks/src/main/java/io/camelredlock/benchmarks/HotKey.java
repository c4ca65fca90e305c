// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.Samples;
import io.camelredlock.benchmarks.routes.Application;
import io.camelredlock.benchmarks.routes.DistantLink;
import io.camelredlock.benchmarks.routes.GuardedRoutes;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** For how many round trips a lock stands idle between two holders while 16 threads want it, in a route, beside Redisson. */
final class HotKey {

    private static final Duration WORK = Duration.ofMillis(1);

    private final Samples gaps = new Samples();
    private final List<String> holders = new ArrayList<>();
    private long freeSince;

    private HotKey() {}

    public static void main(String[] arguments) throws Exception {
        int holds = Scale.of(arguments).pick(48, 160);
        Report report = new Report("hot-key");
        for (int members : List.of(1, 2)) {
            for (String route : List.of(GuardedRoutes.LOCK_STEP, GuardedRoutes.REDISSON_LOCK)) {
                report.add(new HotKey().measure(route, members, holds));
            }
        }
        report.print();
    }

    private Row measure(String route, int members, int holds) throws Exception {
        try (RedisNodes nodes = RedisNodes.start(1);
                FaultProxy link = DistantLink.of(nodes.get(0).newProxy());
                GuardedRoutes ofFirst = new GuardedRoutes(link.address(), Optional.empty(), () -> work("first"));
                GuardedRoutes ofSecond = new GuardedRoutes(link.address(), Optional.empty(), () -> work("second"));
                Application first = new Application(link.address(), ofFirst);
                Application second = new Application(link.address(), ofSecond)) {
            List.of(first, second).subList(0, members).stream()
                    .map(member -> member.send(
                            route, Collections.nCopies(holds / members, "hot"), GuardedRoutes.THREADS / members))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        // In the second half, one member may have run out of messages.
        double share = 100.0 * Collections.frequency(holders.subList(0, holds / 2), "first") * 2 / holds;
        return new Row()
                .with("route", route)
                .with("members", members)
                .with("idleRoundTrips", gaps.medianMicros() * 1e3 / DistantLink.ROUND_TRIP.toNanos())
                .with("largestSharePercent", Math.max(share, 100 - share));
    }

    private synchronized void work(String member) {
        if (!holders.isEmpty()) {
            gaps.add(System.nanoTime() - freeSince);
        }
        holders.add(member);
        LockSupport.parkNanos(WORK.toNanos());
        freeSince = System.nanoTime();
    }
}
