// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.camel.CamelContext;

/**
 * How {@link BalancedMembers} spread their namespaces when all of them face a takeover wait: at their start on a new
 * Redis, and after Redis was away for 20 s and came back empty. {@code parts=start,outage} selects events.
 */
final class SpreadingAfterWait {

    private static final Duration OUTAGE = Duration.ofSeconds(20);

    private SpreadingAfterWait() {}

    public static void main(String[] arguments) throws Exception {
        Scale scale = Scale.of(arguments);
        String parts = System.getProperty("parts", "start,outage");
        Report report = new Report("spreading-after-wait");
        if (parts.contains("start")) {
            report.add(start(scale.pick(4, 20), scale.pick(40, 1_000)));
        }
        if (parts.contains("outage")) {
            report.add(outage(scale.pick(4, 10), scale.pick(40, 100)));
        }
        report.print();
    }

    private static Row start(int count, int namespaces) throws Exception {
        try (RedisNodes redis = RedisNodes.builder().nodes(1).unknown().start();
                BalancedMembers members = new BalancedMembers(redis, namespaces, true)) {
            List<CamelContext> contexts = new ArrayList<>();
            while (contexts.size() < count) {
                contexts.add(members.add());
            }
            // Redis must be new when the members start, and building them has taken a while.
            redis.get(0).kill();
            redis.get(0).restartEmpty();
            contexts.stream().map(context -> new Thread(context::start)).forEach(Thread::start);
            return measure("start on a new Redis", members, count, namespaces);
        }
    }

    private static Row outage(int count, int namespaces) throws Exception {
        try (RedisNodes redis = RedisNodes.start(1);
                BalancedMembers members = new BalancedMembers(redis, namespaces, true)) {
            for (int member = 0; member < count; member++) {
                members.add().start();
            }
            members.await(loads -> loads.getSum() == namespaces);
            redis.get(0).kill();
            Thread.sleep(OUTAGE.toMillis());
            redis.get(0).restartEmpty();
            return measure("outage of " + OUTAGE.toSeconds() + " s", members, count, namespaces);
        }
    }

    /** The wait ends when the first member leads. Redis has just started, so all its commands count. */
    private static Row measure(String event, BalancedMembers members, int count, int namespaces)
            throws InterruptedException {
        long gainsBefore = members.gains();
        double waitMillis = members.await(loads -> loads.getSum() > 0);
        double allLedMillis = members.await(loads -> loads.getSum() == namespaces);
        int mostLed = members.loads().getMax();
        double settledMillis = allLedMillis + members.settle();
        long commands = members.commands();
        Thread.sleep(500); // the events follow the leaderships
        return new Row()
                .with("event", event)
                .with("members", count)
                .with("namespaces", namespaces)
                .with("waitMs", waitMillis)
                .with("settledAfterWaitMs", settledMillis)
                .with("mostLedAtFirst", mostLed)
                .with("gains", members.gains() - gainsBefore)
                .with("commands", commands);
    }
}
