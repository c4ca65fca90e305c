// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.ClientProcess;
import io.camelredlock.benchmarks.clients.Engine;
import io.camelredlock.benchmarks.clients.Lap;
import io.camelredlock.benchmarks.clients.LockClient;
import io.camelredlock.benchmarks.clients.RedissonRedLocks;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/**
 * Measures what each client costs its own Redis. The settings {@code parts=memory,lock,extend,idle}, {@code
 * servers=plain,evicting} and {@code clients=camel-redlock,baseline,Redisson} select what runs.
 *
 * <p>The evicting server has {@code volatile-lru}, and has evicted cache entries before the measurement. It evicts none
 * during it, because that would count as the client's cost.
 */
final class RedisCost {

    private static final int CALLERS = 50;

    private final Scale scale;
    private final String server;
    private final Report report;
    private final List<Side> sides = new ArrayList<>();

    private record Side(ClientProcess client, RedisNodes nodes) {

        RedisNode node() {
            return nodes.get(0);
        }

        double info(String field) {
            return Double.parseDouble(node().info(field));
        }

        double cpuMicros() {
            return Usage.now(nodes).nodeMicros();
        }
    }

    private RedisCost(Scale scale, String server, Report report) {
        this.scale = scale;
        this.server = server;
        this.report = report;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Report report = new Report("redis-cost");
        for (String part : chosen("parts", List.of("memory", "lock", "extend", "idle"))) {
            for (String server : chosen("servers", List.of("plain", "evicting"))) {
                new RedisCost(Scale.of(arguments), server, report).run(part);
            }
        }
        report.print();
    }

    private static List<String> chosen(String setting, List<String> all) {
        List<String> chosen =
                List.of(System.getProperty(setting, String.join(",", all)).split(","));
        if (!all.containsAll(chosen)) {
            throw new IllegalArgumentException(setting + " takes some of " + all + ", but is " + chosen);
        }
        return chosen;
    }

    private void run(String part) throws IOException, InterruptedException {
        try {
            for (String name : chosen("clients", ClientProcess.enginesAnd(RedissonRedLocks.NAME))) {
                Side side = new Side(ClientProcess.jvm(name), RedisNodes.start(1));
                sides.add(side);
                String order = part.equals("idle") && !name.equals(RedissonRedLocks.NAME) ? "join " : "connect ";
                side.client().ask(order + side.nodes().addresses() + " " + LockClient.EXTEND_PERIOD);
            }
            if (server.equals("evicting")) {
                sides.forEach(RedisCost::evict);
                TimeUnit.SECONDS.sleep(2); // until the members have seen it
            }
            askAll("names 1 1"); // outlasts a takeover wait
            switch (part) {
                case "memory" -> memory();
                case "lock" -> lock();
                case "extend" -> extend();
                default -> idle();
            }
        } finally {
            sides.forEach(side -> side.client().close());
            sides.forEach(side -> side.nodes().close());
        }
    }

    private static void evict(Side side) {
        RedisNode node = side.node();
        node.command("CONFIG", "SET", "maxmemory-policy", "volatile-lru");
        node.command("CONFIG", "SET", "maxmemory", Long.toString((long) side.info("used_memory") + 1_000_000));
        for (int entry = 0; side.info("evicted_keys") < 10; entry++) {
            node.command("SETEX", "cache:" + entry, "3600", "x".repeat(20_000));
        }
        node.command("CONFIG", "SET", "maxmemory", "1gb");
        node.keys("cache:*").forEach(key -> node.command("DEL", key));
    }

    private void askAll(String order) {
        sides.forEach(side -> side.client().send(order));
        sides.forEach(side -> side.client().awaitReply());
    }

    /** Only today's engine has a fixed share, which takes a million names to vanish in the mean. It goes last. */
    private void memory() throws InterruptedException {
        int seconds = scale.pick(1, 120);
        ToIntFunction<Side> names =
                side -> scale.pick(1_000, side.client().name().equals(Engine.NAME) ? 1_000_000 : 50_000);
        sides.stream()
                .sorted(Comparator.comparingInt(names))
                .forEach(side -> side.client().ask("names " + names.applyAsInt(side) + " " + CALLERS));
        TimeUnit.SECONDS.sleep(seconds);
        add("bytes per released name after " + seconds + " s", 1, side -> bytesOfKeys(side) / names.applyAsInt(side));
    }

    /** The memory that a flush frees includes Redis's hash tables. The test kit's own keys count too. */
    private static double bytesOfKeys(Side side) {
        side.client().close();
        side.node().command("CONFIG", "SET", "slowlog-log-slower-than", "-1");
        try (Jedis redis = side.node().jedis()) {
            // Redis allocates statistics at the first use of a command, so the first flush is that of an empty
            // database.
            redis.select(1);
            redis.flushDB();
            redis.select(0);
            double before = side.info("used_memory");
            redis.flushDB();
            return before - side.info("used_memory");
        }
    }

    private void lock() {
        int pairs = scale.pick(100, 400);
        int turns = scale.pick(15, 45);
        askAll("names " + scale.warmUpLocks() + " " + CALLERS);
        add("CPU us per lock and release, new names", turns, side -> {
            double before = side.cpuMicros();
            side.client().ask("names " + pairs + " 1");
            return (side.cpuMicros() - before) / pairs;
        });
        add("CPU us per lock and release, one name", turns, side -> {
            double before = side.cpuMicros();
            Lap lap = side.client().race(1, Duration.ofMillis(100));
            return lap.failures() > 0 ? Double.NaN : (side.cpuMicros() - before) / lap.pairs();
        });
    }

    /** All clients extend at once, for whole periods. */
    private void extend() throws InterruptedException {
        int leases = scale.pick(1_000, 10_000);
        long seconds = LockClient.EXTEND_PERIOD.toSeconds() * scale.pick(2, 20);
        askAll("hold " + leases);
        TimeUnit.SECONDS.sleep(scale.pick(5, 12));
        Map<Side, Double> before = sides.stream().collect(Collectors.toMap(side -> side, Side::cpuMicros));
        TimeUnit.SECONDS.sleep(seconds);
        add(
                "CPU ms per second for " + leases + " leases",
                1,
                side -> (side.cpuMicros() - Objects.requireNonNull(before.get(side))) / 1e3 / seconds);
        add(
                "leases still held",
                1,
                side -> side.node().keys("*").stream()
                        .filter(key -> !key.startsWith("redlock-") && !key.endsWith(":meta"))
                        .count());
    }

    private void idle() throws InterruptedException {
        int seconds = scale.pick(4, 60);
        TimeUnit.SECONDS.sleep(scale.pick(1, 20));
        Map<Side, CompletableFuture<IdleCost.Commands>> commands = new HashMap<>();
        Map<Side, Double> bytes = new HashMap<>();
        for (Side side : sides) {
            bytes.put(side, side.info("total_net_input_bytes"));
            commands.put(
                    side,
                    CompletableFuture.supplyAsync(
                            () -> IdleCost.commands(side.node(), seconds), task -> new Thread(task).start()));
        }
        TimeUnit.SECONDS.sleep(seconds);
        add(
                "kB sent per idle second",
                1,
                side -> (side.info("total_net_input_bytes") - Objects.requireNonNull(bytes.get(side))) / 1e3 / seconds);
        add(
                "commands per idle second",
                1,
                side -> Objects.requireNonNull(commands.get(side)).join().sent() / seconds);
    }

    /** The clients take turns. The row has their medians, and the median ratios of the first client to the others. */
    private void add(String figure, int turns, ToDoubleFunction<Side> measure) {
        List<double[]> results = Stream.generate(
                        () -> sides.stream().mapToDouble(measure).toArray())
                .limit(turns)
                .toList();
        Row row = new Row().with("figure", figure).with("server", server);
        IntStream.range(0, sides.size())
                .forEach(i -> row.with(
                        sides.get(i).client().name(),
                        Runner.median(results.stream().mapToDouble(turn -> turn[i]))));
        IntStream.range(1, sides.size())
                .forEach(i -> row.with(
                        "times " + sides.get(i).client().name(),
                        Runner.median(
                                results.stream().mapToDouble(turn -> turn[i] > 0 ? turn[0] / turn[i] : Double.NaN))));
        report.add(row);
    }
}
