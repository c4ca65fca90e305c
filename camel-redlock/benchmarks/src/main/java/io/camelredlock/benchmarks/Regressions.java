// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Compares today's jars with the baseline where a new feature easily adds a cost: a leader of idle namespaces, a lock
 * that two members pass back and forth, and many callers of one engine on three nodes.
 */
final class Regressions {
    private static final Duration LAP = Duration.ofMillis(500);

    private final List<String> names = ClientProcess.enginesAnd();
    private final Report report = new Report("regressions");
    private final Scale scale;

    private Regressions(Scale scale) {
        this.scale = scale;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Regressions run = new Regressions(Scale.of(arguments));
        for (String part : System.getProperty("parts", "idle,pass,callers").split(",", -1)) {
            switch (part) {
                case "idle" -> {
                    run.idle(200);
                    run.idle(1_000);
                }
                case "pass" -> run.pass();
                case "callers" -> run.callers();
                default -> System.out.println("Regressions has no part " + part);
            }
        }
        run.report.print();
    }

    /** The leaders run at the same time, each on its own Redis. */
    private void idle(int namespaces) throws IOException, InterruptedException {
        List<ClientProcess> leaders = start();
        try (RedisNodes servers = RedisNodes.start(names.size())) {
            for (int i = 0; i < names.size(); i++) {
                leaders.get(i).send("join " + servers.get(i).address() + " " + namespaces);
            }
            leaders.forEach(ClientProcess::awaitReply);
            int seconds = scale.pick(5, 120);
            TimeUnit.SECONDS.sleep(4L * seconds); // Code that runs so seldom keeps the JIT compiler busy for minutes.
            List<Duration> before = leaders.stream().map(ClientProcess::cpuTime).toList();
            TimeUnit.SECONDS.sleep(seconds);
            compare(
                    "% of a core, " + namespaces + " idle namespaces",
                    1,
                    i -> leaders.get(i).cpuTime().minus(before.get(i)).toMillis() / 10.0 / seconds);
            leaders.forEach(ClientProcess::close);
        }
    }

    private void pass() throws IOException {
        try (RedisNodes nodes = RedisNodes.start(1)) {
            List<ClientProcess> first = warm(nodes);
            List<ClientProcess> second = warm(nodes);
            IntToDoubleFunction lap = i -> {
                String order = "contend " + LAP.toMillis();
                first.get(i).send(order);
                return (second.get(i).ask(order) + first.get(i).awaitReply()) * 1e3 / LAP.toMillis();
            };
            compare("holds a second, two members, warming up", scale.pick(2, 21), lap);
            compare("holds a second, two members", scale.pick(2, 21), lap);
            first.forEach(ClientProcess::close);
            second.forEach(ClientProcess::close);
        }
    }

    private void callers() throws IOException {
        try (RedisNodes nodes = RedisNodes.start(3)) {
            List<ClientProcess> clients = warm(nodes);
            compare(
                    "locks a second, 32 callers",
                    scale.pick(2, 21),
                    i -> clients.get(i).race(32, LAP).pairsPerSecond());
            clients.forEach(ClientProcess::close);
        }
    }

    private List<ClientProcess> start() throws IOException {
        List<ClientProcess> clients = new ArrayList<>();
        for (String name : names) {
            clients.add(ClientProcess.jvm(name));
        }
        return clients;
    }

    private List<ClientProcess> warm(RedisNodes nodes) throws IOException {
        List<ClientProcess> clients = start();
        clients.forEach(client -> client.connect(nodes.addresses()).warmUp(scale.warmUpLocks()));
        return clients;
    }

    /** The engines take turns. The last one is the baseline, if there is one. */
    private void compare(String figure, int turns, IntToDoubleFunction ofEngine) {
        List<double[]> laps = IntStream.range(0, turns)
                .mapToObj(turn ->
                        IntStream.range(0, names.size()).mapToDouble(ofEngine).toArray())
                .toList();
        Row row = new Row()
                .with("figure", figure)
                .with("today", Runner.median(laps.stream().mapToDouble(lap -> lap[0])));
        if (names.size() > 1) {
            row.with("baseline", Runner.median(laps.stream().mapToDouble(lap -> lap[1])))
                    .with("times", Runner.median(laps.stream().mapToDouble(lap -> lap[0] / lap[1])));
        }
        report.add(row);
    }
}
