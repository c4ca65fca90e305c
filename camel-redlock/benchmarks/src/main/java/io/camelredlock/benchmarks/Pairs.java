// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Pairs of acquire and release by each client: 32 callers on the loopback, one caller over slow links, and with failed nodes. */
final class Pairs {

    private static final int MANY = 32;
    private static final Duration EACH_WAY = Duration.ofNanos(250_000);
    private static final Duration LAP = Duration.ofMillis(400);

    private final Report pairs = new Report("pairs");
    private final Report faults = new Report("one-frozen-one-dead");
    private final List<ClientProcess> clients = new ArrayList<>();
    private final Scale scale;

    private Pairs(Scale scale) {
        this.scale = scale;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        new Pairs(Scale.of(arguments)).run();
    }

    private void run() throws IOException, InterruptedException {
        for (String name : List.of(FanOut.NAME, Engine.NAME, RedissonRedLocks.NAME)) {
            clients.add(ClientProcess.jvm(name));
        }
        ClientProcess.nodeRedlock().ifPresent(clients::add);
        clients.forEach(this::warmUp);
        for (int count : new int[] {3, 5}) {
            try (RedisNodes nodes = RedisNodes.start(count)) {
                compete(nodes, nodes.addresses(), MANY);
            }
            try (RedisNodes nodes = RedisNodes.start(count);
                    NodeLinks links = nodes.links()) {
                links.delay(EACH_WAY);
                compete(nodes, links.addresses(), 1);
            }
        }
        clients.remove(0).close(); // a frozen node would stop the fan-out for ever
        clients.forEach(this::finishWithFailedNodes);
        pairs.print();
        faults.print();
    }

    /** Few callers leave the JIT compiler a share of the cores. */
    private void warmUp(ClientProcess client) {
        try (RedisNodes nodes = RedisNodes.start(3)) {
            client.connect(nodes.addresses());
            for (int i = 0; i < scale.pick(1, 14); i++) {
                client.race(MANY, LAP);
                client.race(1, LAP.multipliedBy(2));
            }
            client.ask("disconnect");
        }
    }

    private void compete(RedisNodes nodes, String addresses, int callers) {
        clients.forEach(client -> client.connect(addresses));
        List<Runner> runners = clients.stream()
                .map(client -> new Runner(client.name(), () -> client.race(callers, LAP)))
                .toList();
        Runner.compete(nodes, runners, scale.pick(1, 9)).forEach(row -> pairs.add(row.with("callers", callers)));
        clients.forEach(client -> client.ask("disconnect"));
    }

    private void finishWithFailedNodes(ClientProcess client) {
        Duration length = LAP.multipliedBy(scale.pick(1, 4));
        try (RedisNodes nodes = RedisNodes.start(5);
                client) {
            client.connect(nodes.addresses()).race(1, length);
            Lap healthy = client.race(1, length);
            nodes.get(0).freeze();
            nodes.get(1).kill();
            Lap faulty = client.race(1, length);
            faults.add(new Row()
                    .with("client", client.name())
                    .with("healthyAcquireUs", healthy.acquireMicros())
                    .with("faultyAcquireUs", faulty.acquireMicros())
                    .with("times", faulty.acquireMicros() / healthy.acquireMicros())
                    .with("failures", (long) faulty.failures()));
        }
    }
}
