// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.benchmarks.clients.LockClient;
import io.camelredlock.benchmarks.clients.RedissonRedLocks;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;

/** The CPU time that one client and five nodes spend on extending 10,000 leases every three seconds. */
final class ManyLeases {

    private ManyLeases() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Scale scale = Scale.of(arguments);
        Report report = new Report("many-leases");
        for (String name : ClientProcess.enginesAnd(RedissonRedLocks.NAME)) {
            try (RedisNodes nodes = RedisNodes.start(5);
                    ClientProcess client =
                            ClientProcess.jvm(name).connect(nodes.addresses() + " " + LockClient.EXTEND_PERIOD)) {
                client.ask("hold " + scale.pick(500, 10_000));
                Thread.sleep(scale.pick(0, 39_000)); // for the JIT compiler
                report.add(measure(client, nodes, scale.pick(3_000, 30_000)));
            }
        }
        report.print();
    }

    private static Row measure(ClientProcess client, RedisNodes nodes, long millis) throws InterruptedException {
        long extensions = nodes.get(0).calls("pexpire");
        Duration cpu = client.cpuTime();
        Usage before = Usage.now(nodes);
        Thread.sleep(millis);
        Usage after = Usage.now(nodes);
        double minutes = (after.nanos() - before.nanos()) / 60e9;
        return new Row()
                .with("client", client.name())
                .with("clientCpuSecondsPerMinute", client.cpuTime().minus(cpu).toMillis() / 1e3 / minutes)
                .with("nodesCpuSecondsPerMinute", (after.nodeMicros() - before.nodeMicros()) / 1e6 / minutes)
                .with("extensionsPerMinute", (nodes.get(0).calls("pexpire") - extensions) / minutes);
    }
}
