// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.Callers;
import io.camelredlock.benchmarks.clients.Contestant;
import io.camelredlock.benchmarks.clients.Engine;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;

/**
 * What the idempotent repository's {@code add} and {@code confirm} cost beside an acquire and a release, by turns on the same nodes.
 * The base locks a new name each time, as the repository does. Many callers come first, so that the compiler has finished when one
 * caller's time is taken.
 */
final class OnceCost {

    private OnceCost() {}

    public static void main(String[] arguments) throws Exception {
        Report report = new Report("once-cost");
        for (int count : List.of(1, 3)) {
            compete(count, Scale.of(arguments), report);
        }
        report.print();
    }

    private static void compete(int count, Scale scale, Report report) throws Exception {
        try (RedisNodes nodes = RedisNodes.start(count);
                Contestant locks = new NewNames(Engine.connect(nodes, RedlockOptions.defaults()));
                Contestant repository = new NewKeys(nodes)) {
            for (int callers : List.of(32, 1)) {
                List<Runner> runners = Runner.of(List.of(locks, repository), callers, Duration.ofMillis(400));
                Runner.compete(nodes, runners, scale.pick(5, 21))
                        .forEach(row -> report.add(row.with("callers", callers)));
            }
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
