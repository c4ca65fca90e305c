// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.Samples;
import io.camelredlock.benchmarks.routes.Application;
import io.camelredlock.benchmarks.routes.GuardedRoutes;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodes;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/**
 * The hand-offs per second of one lock that eight callers on each member want, with short and long work, beside
 * Redisson and Spring Integration. It also gives the time of a message that finds the lock free. All members share this
 * JVM and one link with latency, and the routes take turns.
 */
final class HotKey {

    private static final int CALLERS = 8;
    private static final int MEMBERS = 3;
    private static final Duration SHORT_WORK = Duration.ofNanos(100_000);
    private static final List<Duration> LONGER_WORK =
            Stream.of(1, 3, 6, 15).map(Duration::ofMillis).toList();
    private static final Duration EACH_WAY = Duration.ofNanos(250_000);
    private static final Duration TURN = Duration.ofMillis(500);
    private static final List<String> PEERS =
            List.of(GuardedRoutes.REDISSON_LOCK, GuardedRoutes.SPRING_LOCK, GuardedRoutes.SPRING_PUB_SUB_LOCK);
    private static final List<String> ROUTES = Stream.concat(
                    Stream.of(GuardedRoutes.JAVA_LOCK, GuardedRoutes.LOCK_STEP), PEERS.stream())
            .toList();

    private record Turn(double perSecond, double scriptsEach, Samples times) {}

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<Application> members = new ArrayList<>();
    private final AtomicInteger holders = new AtomicInteger();
    private final LongAdder holds = new LongAdder();
    private final RedisNodes nodes;
    private final Scale scale;
    private volatile Duration work = SHORT_WORK;
    private volatile long turnEndNanos = System.nanoTime();

    private HotKey(RedisNodes nodes, Scale scale) {
        this.nodes = nodes;
        this.scale = scale;
    }

    public static void main(String[] arguments) throws Exception {
        try (RedisNodes nodes = RedisNodes.start(1);
                FaultProxy link = nodes.get(0).newProxy()) {
            link.delay(EACH_WAY);
            HotKey benchmark = new HotKey(nodes, Scale.of(arguments));
            benchmark.withMembers(nodes.addresses(), benchmark::warmUp);
            benchmark.withMembers(link.address(), () -> benchmark.measure(link));
        }
    }

    private void withMembers(String redis, Runnable steps) throws Exception {
        try {
            while (members.size() < MEMBERS) {
                GuardedRoutes routes = new GuardedRoutes(redis, Optional.empty(), this::work);
                open.push(routes);
                Application member = new Application(redis, routes);
                open.push(member);
                members.add(member);
            }
            steps.run();
        } finally {
            members.clear();
            while (!open.isEmpty()) {
                open.pop().close();
            }
        }
    }

    /** Our client and Spring's each have two routes, which share their warm-up. */
    private void warmUp() {
        for (String route : ROUTES) {
            long start = System.nanoTime();
            int locks = scale.warmUpLocks() / (route.equals(GuardedRoutes.REDISSON_LOCK) ? 1 : 2);
            members.get(0)
                    .send(route, Application.newKeys(locks), GuardedRoutes.THREADS)
                    .join();
            for (int contended = 0; contended < locks / 6; ) {
                contended += turn(route, MEMBERS, CALLERS).times().size();
            }
            System.out.println(route + " is warm after "
                    + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s.");
        }
    }

    private void measure(FaultProxy link) {
        Report report = new Report("hot-key");
        awaitQuietCompiler();
        for (int count = 1; count <= MEMBERS; count++) {
            compete(count, CALLERS, report);
        }
        compete(1, 1, report);
        for (Duration longer : LONGER_WORK) {
            work = longer;
            for (int count = longer.toMillis() > 3 ? MEMBERS : 1; count <= MEMBERS; count++) {
                compete(count, CALLERS, report);
            }
        }
        report.add(new Row().with("route", "PING").with("medianMs", pingMicros(link) / 1e3));
        report.print();
    }

    /** The new members and their link give the JIT compiler work again, which takes a core from the callers. */
    private void awaitQuietCompiler() {
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        double share = 1;
        for (int round = 0; share > 0.1 && round < scale.pick(1, 30); round++) {
            long compiled = compiler.getTotalCompilationTime();
            long start = System.nanoTime();
            for (int count : new int[] {1, MEMBERS}) {
                ROUTES.forEach(route -> turn(route, count, CALLERS));
            }
            share = (compiler.getTotalCompilationTime() - compiled) * 1e6 / (System.nanoTime() - start);
        }
        System.out.println("The JIT compiler now works " + Math.round(100 * share) + " % of the time.");
    }

    private void compete(int count, int callers, Report report) {
        Map<String, List<Turn>> turns = new LinkedHashMap<>();
        for (int round = 0; round < scale.pick(1, 7); round++) {
            ROUTES.forEach(route ->
                    turns.computeIfAbsent(route, first -> new ArrayList<>()).add(turn(route, count, callers)));
        }
        turns.forEach((route, own) -> {
            Samples times = new Samples();
            own.forEach(turn -> times.addAll(turn.times()));
            Row row = new Row()
                    .with("route", route)
                    .with("workMs", work.toNanos() / 1e6)
                    .with("members", count)
                    .with("callers", callers)
                    .with("perSecond", Runner.median(own.stream().mapToDouble(Turn::perSecond)))
                    .with("scriptsEach", Runner.median(own.stream().mapToDouble(Turn::scriptsEach)))
                    .with("medianMs", times.medianMicros() / 1e3)
                    .with("p99Ms", times.p99Micros() / 1e3)
                    .with("longestMs", times.maxMicros() / 1e3);
            PEERS.forEach(peer -> row.with("times " + peer, ratio(own, Objects.requireNonNull(turns.get(peer)))));
            report.add(row);
        });
    }

    private static double ratio(List<Turn> own, List<Turn> ofPeer) {
        return Runner.median(IntStream.range(0, own.size())
                .mapToDouble(i -> own.get(i).perSecond() / ofPeer.get(i).perSecond()));
    }

    private Turn turn(String route, int count, int callers) {
        long scripts = Usage.now(nodes).commands();
        Samples times = new Samples();
        holds.reset();
        turnEndNanos = System.nanoTime() + TURN.toNanos();
        members.subList(0, count).stream()
                .map(member -> member.repeat(route, route, callers, turnEndNanos))
                .toList()
                .forEach(sent -> times.addAll(sent.join()));
        return new Turn(
                holds.sum() * 1e9 / TURN.toNanos(),
                (double) (Usage.now(nodes).commands() - scripts) / times.size(),
                times);
    }

    /**
     * Counts only within a turn, while all callers compete. It spins, because a sleep would take half as long again.
     */
    private void work() {
        long start = System.nanoTime();
        if (start - turnEndNanos < 0) {
            if (holders.incrementAndGet() > 1) {
                throw new IllegalStateException("Two callers hold the lock at once.");
            }
            while (System.nanoTime() - start < work.toNanos()) {
                Thread.onSpinWait();
            }
            holds.increment();
            holders.decrementAndGet();
        }
    }

    /** The proxy adds more than its nominal delay. */
    private static double pingMicros(FaultProxy link) {
        Samples pings = new Samples();
        try (Jedis redis = new Jedis(HostAndPort.from(link.address()))) {
            while (pings.size() < 1_000) {
                long start = System.nanoTime();
                redis.ping();
                pings.add(System.nanoTime() - start);
            }
        }
        return pings.medianMicros();
    }
}
