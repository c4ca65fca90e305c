// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.benchmarks.clients.Samples;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.util.List;

/**
 * The time until a listener hears "gained": after {@code start()}, and in a cold standby after the leader's {@code
 * stop()}.
 */
final class NextLeader {

    /** Lets a new JVM finish starting. */
    private static final long SETTLE_MILLIS = 1_000;

    private final Samples firstStart = new Samples();
    private final Samples laterStart = new Samples();
    private final Samples coldStandby = new Samples();

    private final String client;

    private NextLeader(String client) {
        this.client = client;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Report report = new Report("next-leader");
        for (int count : new int[] {1, 5}) {
            List<NextLeader> all =
                    ClientProcess.enginesAnd().stream().map(NextLeader::new).toList();
            try (RedisNodes nodes = RedisNodes.start(count)) {
                for (int i = 0; i < Scale.of(arguments).pick(1, 15); i++) {
                    for (NextLeader times : all) {
                        times.measure(nodes, times.client + "-" + i);
                    }
                }
            }
            for (NextLeader times : all) {
                report.add(times.row("stop() to a JVM that never led", count, times.coldStandby));
                report.add(times.row("first start() of a JVM", count, times.firstStart));
                report.add(times.row("second start() of a JVM", count, times.laterStart));
            }
        }
        report.print();
    }

    private void measure(RedisNodes nodes, String namespace) throws IOException, InterruptedException {
        try (ClientProcess leader = ClientProcess.jvm(client).connect(nodes.addresses());
                ClientProcess standby = ClientProcess.jvm(client).connect(nodes.addresses())) {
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

    private Row row(String from, int nodes, Samples samples) {
        return new Row()
                .with("client", client)
                .with("from", from)
                .with("nodes", nodes)
                .with("medianMs", samples.medianMicros() / 1e3)
                .with("maxMs", samples.maxMicros() / 1e3);
    }
}
