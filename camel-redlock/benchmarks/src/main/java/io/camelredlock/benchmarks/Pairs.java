// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.benchmarks.clients.FanOut;
import io.camelredlock.benchmarks.clients.Lap;
import io.camelredlock.benchmarks.clients.RedissonRedLocks;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Pairs of acquire and release by each client: 1, 8 and 32 callers on the loopback, one caller over slow links, and
 * with failed nodes.
 */
final class Pairs {

    private static final int FEW = 8;
    private static final int MANY = 32;
    private static final Duration EACH_WAY = Duration.ofNanos(250_000);
    private static final Duration LAP = Duration.ofMillis(400);

    /** The engine notices a new eviction policy within this time. */
    private static final Duration POLICY_CHECK = Duration.ofSeconds(1);

    private final Report pairs = new Report("pairs");
    private final Report changes = new Report("changed-nodes");
    private final List<ClientProcess> clients = new ArrayList<>();
    private final Scale scale;

    private Pairs(Scale scale) {
        this.scale = scale;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        new Pairs(Scale.of(arguments)).run();
    }

    private void run() throws IOException, InterruptedException {
        clients.add(ClientProcess.jvm(FanOut.NAME));
        for (String name : ClientProcess.enginesAnd(RedissonRedLocks.NAME)) {
            clients.add(ClientProcess.jvm(name));
        }
        ClientProcess.nodeRedlock().ifPresent(clients::add);
        clients.forEach(this::warmUp);
        for (int count : new int[] {1, 3}) {
            try (RedisNodes nodes = RedisNodes.start(count)) {
                compete(nodes, nodes.addresses(), 1);
                compete(nodes, nodes.addresses(), FEW);
            }
        }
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
        for (ClientProcess engine :
                clients.subList(1, 1 + ClientProcess.enginesAnd().size())) {
            compare(engine, "volatile-lru, nothing evicted", Pairs::withEvictionAllowed);
        }
        clients.remove(0).close(); // a frozen node would stop the fan-out for ever
        for (ClientProcess client : clients) {
            compare(client, "one node frozen, one dead", Pairs::withFailedNodes);
            client.close();
        }
        pairs.print();
        changes.print();
    }

    /** One node has code of its own, the roll call, which the JIT compiler must have seen too. */
    private void warmUp(ClientProcess client) {
        warmUp(client, 3);
        warmUp(client, 1);
    }

    /** Few callers leave the JIT compiler a share of the cores. */
    private void warmUp(ClientProcess client, int count) {
        try (RedisNodes nodes = RedisNodes.start(count)) {
            client.connect(nodes.addresses()).warmUp(scale.warmUpLocks() / 2);
            for (int i = 0; i < scale.pick(1, 5); i++) {
                client.race(MANY, LAP);
                client.race(1, LAP.multipliedBy(2));
            }
            client.ask("disconnect");
        }
    }

    private void compete(RedisNodes nodes, String addresses, int callers) {
        clients.forEach(client -> client.connect(addresses));
        List<Runner> runners = Runner.ofProcesses(clients, callers, LAP);
        Runner.compete(nodes, runners, scale.pick(1, 9)).forEach(row -> pairs.add(row.with("callers", callers)));
        clients.forEach(client -> client.ask("disconnect"));
    }

    /**
     * Compares one caller's acquisitions before and after a change to five nodes, and reports the trial with the median
     * ratio.
     */
    private void compare(ClientProcess client, String name, BiFunction<ClientProcess, RedisNodes, Trial> change) {
        // Redisson needs many seconds for one lock on failed nodes.
        int count = client.name().equals(RedissonRedLocks.NAME) ? 1 : scale.pick(1, 7);
        List<Trial> trials = Stream.generate(() -> trial(client, change))
                .limit(count)
                .sorted(Comparator.comparingDouble(Trial::ratio))
                .toList();
        Trial median = trials.get(count / 2);
        changes.add(new Row()
                .with("client", client.name())
                .with("change", name)
                .with("beforeUs", median.before().acquireMicros())
                .with("afterUs", median.after().acquireMicros())
                .with("times", median.ratio())
                .with(
                        "failures",
                        trials.stream()
                                .mapToLong(trial -> (long) trial.after().failures())
                                .sum()));
    }

    private static Trial trial(ClientProcess client, BiFunction<ClientProcess, RedisNodes, Trial> change) {
        try (RedisNodes nodes = RedisNodes.start(5)) {
            client.connect(nodes.addresses()).race(1, LAP);
            Trial trial = change.apply(client, nodes);
            client.ask("disconnect");
            return trial;
        }
    }

    private static Trial withFailedNodes(ClientProcess client, RedisNodes nodes) {
        Lap healthy = client.race(1, LAP.multipliedBy(2));
        nodes.get(0).freeze();
        nodes.get(1).kill();
        return new Trial(healthy, client.race(1, LAP.multipliedBy(2)));
    }

    private static Trial withEvictionAllowed(ClientProcess client, RedisNodes nodes) {
        return new Trial(raceUnder("noeviction", client, nodes), raceUnder("volatile-lru", client, nodes));
    }

    private static Lap raceUnder(String policy, ClientProcess client, RedisNodes nodes) {
        for (RedisNode node : nodes) {
            node.command("CONFIG", "SET", "maxmemory", "1gb");
            node.command("CONFIG", "SET", "maxmemory-policy", policy);
        }
        client.race(1, POLICY_CHECK);
        return client.race(1, LAP.multipliedBy(2));
    }

    private record Trial(Lap before, Lap after) {

        double ratio() {
            return after.acquireMicros() / before.acquireMicros();
        }
    }
}
