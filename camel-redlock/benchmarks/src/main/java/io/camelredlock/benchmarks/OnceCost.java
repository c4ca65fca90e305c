// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.Callers;
import io.camelredlock.benchmarks.clients.Contestant;
import io.camelredlock.benchmarks.clients.Engine;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;

/**
 * Compares the idempotent repository's {@code add} and {@code confirm} with an acquire and a release, by turns on the
 * same nodes. The base locks a new name each time, as the repository does.
 */
final class OnceCost {

    /** A Redis in the same zone, and one in the next zone. */
    private static final List<Duration> ROUND_TRIPS = List.of(Duration.ofNanos(500_000), Duration.ofMillis(2));

    private OnceCost() {}

    public static void main(String[] arguments) throws Exception {
        Scale scale = Scale.of(arguments);
        Report report = new Report("once-cost");
        warmUp(scale);
        for (int count : List.of(1, 3)) {
            try (RedisNodes nodes = RedisNodes.start(count)) {
                for (int callers : List.of(32, 1)) {
                    compete(nodes, nodes.addresses(), callers, scale)
                            .forEach(row -> report.add(row.with("link", "none")));
                }
            }
            for (Duration roundTrip : ROUND_TRIPS) {
                String link = roundTrip.toNanos() / 1e6 + " ms";
                overLinks(count, roundTrip, scale).forEach(row -> report.add(row.with("link", link)));
            }
        }
        report.print();
    }

    /** Both contestants share a JVM, whose compiler would otherwise take one of two cores during the first rows. */
    private static void warmUp(Scale scale) throws Exception {
        try (RedisNodes nodes = RedisNodes.start(1)) {
            for (int callers : List.of(32, 1, 32)) {
                compete(nodes, nodes.addresses(), callers, scale);
            }
        }
    }

    private static List<Row> overLinks(int count, Duration roundTrip, Scale scale) throws Exception {
        try (RedisNodes nodes = RedisNodes.start(count);
                NodeLinks links = nodes.links()) {
            links.delay(roundTrip.dividedBy(2));
            return compete(nodes, links.addresses(), 1, scale);
        }
    }

    private static List<Row> compete(RedisNodes nodes, String addresses, int callers, Scale scale) throws Exception {
        JedisOptions redis = JedisOptions.builder().nodes(addresses).build();
        try (Contestant locks = new NewNames(JedisRedlock.connect(redis, RedlockOptions.defaults()));
                Contestant repository = new NewKeys(addresses)) {
            List<Runner> runners = Runner.of(List.of(locks, repository), callers, Duration.ofMillis(400));
            return Runner.compete(nodes, runners, scale.pick(5, 15)).stream()
                    .map(row -> row.with("callers", callers))
                    .toList();
        }
    }

    private record NewNames(Redlock redlock) implements Contestant {

        NewNames {
            Engine.awaitAllNodes(redlock);
        }

        @Override
        public String name() {
            return "acquire and release";
        }

        @Override
        public Runnable acquire(int caller) {
            Lease lease = redlock.tryAcquire(NewKeys.key()).orElseThrow(Callers::refused);
            return lease::release;
        }

        @Override
        public void close() {
            redlock.close();
        }
    }
}
