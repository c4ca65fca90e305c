// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.Contestant;
import io.camelredlock.benchmarks.clients.Engine;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * The cost of checking a node's data and clock with every grant: acquisitions under {@code takeover=guarded}
 * beside those under {@code classic}, by turns on the same nodes; as pairs with their releases, which are the same in both, and
 * alone, for the CPU of the nodes. First on the loopback, then over links like those between data centers of one region.
 *
 * <p>Many callers come first, so that the compiler is done when one caller's time is taken.
 */
final class TakeoverCost {

    private static final int NODES = 3;
    private static final int MANY = 32;
    private static final Duration EACH_WAY = Duration.ofNanos(250_000);

    /** So that an answer for which all callers compete still tells whether the node's clock is right. */
    private static final double SLOW_MACHINE = 0.05;

    private final RedisNodes nodes;
    private final boolean quick;
    private final Report report = new Report("takeover-cost");

    private TakeoverCost(RedisNodes nodes, boolean quick) {
        this.nodes = nodes;
        this.quick = quick;
    }

    public static void main(String[] arguments) {
        try (RedisNodes nodes = RedisNodes.start(NODES);
                NodeLinks links = nodes.links()) {
            links.delay(EACH_WAY);
            TakeoverCost cost = new TakeoverCost(nodes, Scale.of(arguments).isQuick());
            cost.over("loopback", nodes.addresses());
            cost.over("links of 0.5 ms", links.addresses());
            cost.report.print();
        }
    }

    private void over(String way, String addresses) {
        try (Engine classic = engine(addresses, Takeover.CLASSIC);
                Engine guarded = engine(addresses, Takeover.GUARDED)) {
            List<Contestant> pairs = List.of(classic, guarded);
            List<Contestant> alone = List.of(Acquisitions.of(classic), Acquisitions.of(guarded));
            for (int callers : new int[] {MANY, 1}) {
                compete(callers, pairs, way + ", pairs");
                compete(callers, alone, way + ", acquisitions");
            }
        }
    }

    private void compete(int callers, List<Contestant> contestants, String what) {
        Runner.compete(nodes, Runner.of(contestants, callers, Duration.ofMillis(250)), quick ? 10 : 100)
                .forEach(row -> report.add(row.with("callers", callers).with("what", what)));
    }

    private static Engine engine(String addresses, Takeover takeover) {
        // the same nodes have two addresses each here
        JedisOptions connection = JedisOptions.builder()
                .nodes(addresses)
                .clusterId("takeover-cost")
                .build();
        RedlockOptions options = RedlockOptions.builder()
                .takeover(takeover)
                .driftFactor(SLOW_MACHINE)
                .build();
        return new Engine(takeover.name().toLowerCase(Locale.ROOT), JedisRedlock.connect(connection, options));
    }
}
