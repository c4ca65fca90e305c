// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.Deployment.Event;
import io.camelredlock.benchmarks.Deployment.Topology;
import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.core.recipes.Permits;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.JedisRedlock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The second part of {@link EventCosts}: for how long a fail-over stops each kind of work of two members, in {@code
 * guarded} and in {@code rollCall}. The options have their defaults, except that {@code rollCall} needs {@code
 * addressLag} behind an address.
 */
final class FailOverGaps {

    private static final List<String> KINDS = List.of("locks", "permits", "keys", "ticks", "leaders");
    private static final long PERIOD_MILLIS = 100;

    /** Every fail-over has shown its effect by then. */
    private static final long WATCH_MILLIS = 15_000;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Long> lastNanos = new ConcurrentHashMap<>();
    private final Map<String, Long> gapNanos = new ConcurrentHashMap<>();

    private FailOverGaps() {}

    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        List<Callable<Row>> cases = new ArrayList<>();
        for (Topology topology : List.of(Topology.ONE_ADDRESS, Topology.SENTINEL)) {
            for (Event event : List.of(Event.PLANNED_FAILOVER, Event.FAILOVER)) {
                cases.add(() -> new FailOverGaps().measure(topology, event, Takeover.GUARDED));
                cases.add(() -> new FailOverGaps().measure(topology, event, Takeover.ROLL_CALL));
            }
        }
        Report report = new Report("fail-over-gaps");
        ExecutorService sideBySide = Executors.newCachedThreadPool();
        try {
            for (Future<Row> row : sideBySide.invokeAll(cases, 10, TimeUnit.MINUTES)) {
                report.add(row.get());
            }
        } finally {
            sideBySide.shutdownNow();
        }
        report.print();
    }

    private Row measure(Topology topology, Event event, Takeover mode) throws InterruptedException {
        try (Deployment servers = new Deployment(topology, event == Event.FAILOVER);
                Redlock one = connect(servers, mode);
                Redlock other = connect(servers, mode)) {
            work(one);
            work(other);
            awaitEachKind();
            gapNanos.clear();
            servers.inject(event);
            awaitEachKind();
            Row row = new Row()
                    .with("topology", EventCosts.words(topology))
                    .with("event", EventCosts.words(event))
                    .with("takeover", EventCosts.words(mode));
            for (String kind : KINDS) {
                row = row.with(kind, gapNanos.getOrDefault(kind, 0L) / 1e9);
            }
            return row;
        } finally {
            threads.shutdownNow();
        }
    }

    private static Redlock connect(Deployment servers, Takeover mode) {
        JedisOptionsBuilder nodes = JedisOptions.builder().nodes(servers.address());
        if (mode == Takeover.ROLL_CALL) {
            nodes.addressLag(Duration.ofSeconds(10));
        }
        return JedisRedlock.connect(
                nodes.build(), RedlockOptions.builder().takeover(mode).build());
    }

    private void work(Redlock member) {
        Permits permits = new Permits(member, 3);
        Once once = new Once(member, "messages");
        LeaderElection election = member.election("boss", new ElectionListener() {});
        election.start();
        repeat(
                "locks",
                () -> member.acquire(member.request("order"))
                        .map(Lease::release)
                        .isPresent());
        repeat(
                "permits",
                () -> permits.acquire(member.request("pool"))
                        .map(Lease::release)
                        .isPresent());
        repeat(
                "keys",
                () -> once.run(UUID.randomUUID().toString(), (lease, signal) -> true)
                        .isPresent());
        repeat("leaders", election::isLeader);
        new ScheduledJob(member, "report", Schedule.every(Duration.ofSeconds(1))).start(threads, run -> done("ticks"));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A task that fails shows as a gap without an end.
    private void repeat(String kind, Callable<Boolean> step) {
        threads.submit(() -> {
            while (true) {
                if (succeeds(step)) {
                    done(kind);
                }
                Thread.sleep(PERIOD_MILLIS);
            }
        });
    }

    private static boolean succeeds(Callable<Boolean> step) throws Exception {
        try {
            return step.call();
        } catch (RedlockException refused) {
            return false;
        }
    }

    private void done(String kind) {
        long now = System.nanoTime();
        Long before = lastNanos.put(kind, now);
        gapNanos.merge(kind, before == null ? 0 : now - before, Math::max);
    }

    /** Returns some seconds after each kind of work has got through. */
    private void awaitEachKind() throws InterruptedException {
        Thread.sleep(WATCH_MILLIS);
        long since = System.nanoTime();
        while (!KINDS.stream().allMatch(kind -> lastNanos.getOrDefault(kind, since) - since > 0)) {
            Thread.sleep(PERIOD_MILLIS);
        }
        Thread.sleep(WATCH_MILLIS / 3);
    }
}
