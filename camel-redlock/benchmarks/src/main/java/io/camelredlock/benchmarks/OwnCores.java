// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * The throughput of 32 callers when the client has one core and the nodes share another. It needs Linux and two cores.
 */
final class OwnCores {

    private static final int MANY = 32;
    private static final Duration LAP = Duration.ofMillis(400);

    private OwnCores() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Scale scale = Scale.of(arguments);
        Report report = new Report("own-cores");
        List<ClientProcess> clients = ClientProcess.enginesAndNodeRedlock();
        try (RedisNodes nodes = RedisNodes.start(1)) {
            for (ClientProcess client : clients) {
                client.connect(nodes.addresses()).warmUp(scale.warmUpLocks());
                client.race(MANY, LAP.multipliedBy(scale.pick(1, 30)));
                client.ask("disconnect");
                pin(client.pid(), 0); // after the warm-up, in which the JIT compiler needs the other core
            }
        }
        for (int count : new int[] {1, 3}) {
            try (RedisNodes nodes = RedisNodes.start(count)) {
                for (RedisNode node : nodes) {
                    pin(node.pid(), 1);
                }
                clients.forEach(client -> client.connect(nodes.addresses()));
                Runner.compete(nodes, Runner.ofProcesses(clients, MANY, LAP), scale.pick(1, 9))
                        .forEach(report::add);
                clients.forEach(client -> client.ask("disconnect"));
            }
        }
        clients.forEach(ClientProcess::close);
        report.print();
    }

    private static void pin(long pid, int core) throws IOException, InterruptedException {
        Process taskset = new ProcessBuilder("taskset", "--all-tasks", "--pid", "--cpu-list", "" + core, "" + pid)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (taskset.waitFor() != 0) {
            throw new IOException("taskset could not move process " + pid + " to core " + core);
        }
    }
}
