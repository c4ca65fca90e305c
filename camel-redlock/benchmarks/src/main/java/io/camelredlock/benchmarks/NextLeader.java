// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;

/** The time until a listener hears "gained": after {@code start()}, and in a cold standby after the leader's {@code stop()}. */
final class NextLeader {

    /** Lets a new JVM finish starting. */
    private static final long SETTLE_MILLIS = 1_000;

    private final Samples firstStart = new Samples();
    private final Samples laterStart = new Samples();
    private final Samples coldStandby = new Samples();

    private NextLeader() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Report report = new Report("next-leader");
        for (int count : new int[] {1, 5}) {
            NextLeader times = new NextLeader();
            try (RedisNodes nodes = RedisNodes.start(count)) {
                for (int i = 0; i < Scale.of(arguments).pick(1, 15); i++) {
                    times.measure(nodes, "namespace-" + i);
                }
            }
            report.add(row("stop() to a JVM that never led", count, times.coldStandby));
            report.add(row("first start() of a JVM", count, times.firstStart));
            report.add(row("second start() of a JVM", count, times.laterStart));
        }
        report.print();
    }

    private void measure(RedisNodes nodes, String namespace) throws IOException, InterruptedException {
        try (ClientProcess leader = ClientProcess.jvm(Engine.NAME).connect(nodes.addresses());
                ClientProcess standby = ClientProcess.jvm(Engine.NAME).connect(nodes.addresses())) {
            Thread.sleep(SETTLE_MILLIS / 2);
            firstStart.add(untilGained(leader, "start " + namespace, leader));
            standby.ask("start " + namespace);
            Thread.sleep(SETTLE_MILLIS);
            coldStandby.add(untilGained(leader, "stop", standby));
            laterStart.add(untilGained(leader, "start other-" + namespace, leader));
        }
    }

    private static long untilGained(ClientProcess actor, String order, ClientProcess nextLeader) {
        long start = actor.ask(order);
        return nextLeader.ask("gained") - start;
    }

    private static Row row(String from, int nodes, Samples samples) {
        return new Row()
                .with("from", from)
                .with("nodes", nodes)
                .with("medianMs", samples.medianMicros() / 1e3)
                .with("maxMs", samples.maxMicros() / 1e3);
    }
}
