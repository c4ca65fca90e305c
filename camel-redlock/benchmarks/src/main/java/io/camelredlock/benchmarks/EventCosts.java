// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.Deployment.Event;
import io.camelredlock.benchmarks.Deployment.Topology;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.JedisRedlock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * What each event costs on each topology: for how long a member gets no free lock, and whether it keeps a lease. The time includes the
 * event itself. The cases mostly wait, so they run side by side, each on servers of its own.
 *
 * <p>The recommended options are {@code maxTtl=10s} and, for an address that moves, {@code addressLag=10s}.
 */
final class EventCosts {

    private static final Duration RECOMMENDED_MAX_TTL = Duration.ofSeconds(10);
    private static final Duration RECOMMENDED_LAG = Duration.ofSeconds(10);

    /** Longer than any lease, so that the age of servers and Sentinels costs nothing. */
    private static final Duration AGE = Duration.ofSeconds(25);

    /** Every event has shown its effect by then. */
    private static final Duration SHORTEST_WATCH = Duration.ofSeconds(25);

    private static final Duration LONGEST_WATCH = Duration.ofSeconds(150);
    private static final long ATTEMPT_PERIOD_MILLIS = 200;

    private final ExecutorService threads;
    private final Topology topology;
    private final Event event;
    private final boolean isRecommended;

    private EventCosts(ExecutorService threads, Topology topology, Event event, boolean isRecommended) {
        this.threads = threads;
        this.topology = topology;
        this.event = event;
        this.isRecommended = isRecommended;
    }

    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        Report report = new Report("event-costs");
        List<Topology> topologies =
                Scale.of(arguments).isQuick() ? List.of(Topology.ONE_SERVER) : List.of(Topology.values());
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<Row>> rows = new ArrayList<>();
            for (Event event : Event.values()) {
                for (Topology topology :
                        topologies.stream().filter(event::canHit).toList()) {
                    rows.add(threads.submit(new EventCosts(threads, topology, event, false)::measure));
                    rows.add(threads.submit(new EventCosts(threads, topology, event, true)::measure));
                }
            }
            for (Future<Row> row : rows) {
                report.add(row.get());
            }
        } finally {
            threads.shutdownNow();
        }
        report.print();
    }

    private Row measure() throws InterruptedException, ExecutionException {
        if (event == Event.NEW_SERVER) {
            Thread.sleep(
                    AGE.toMillis()); // The other cases start their servers meanwhile, which keeps the machine busy.
        }
        try (Deployment servers = new Deployment(topology, event)) {
            if (event != Event.NEW_SERVER) {
                Thread.sleep(AGE.toMillis());
            }
            try (Redlock engine = connect(servers.address())) {
                return event.precedesMembers() ? row(secondsWithoutLocks(engine), "-") : disturb(servers, engine);
            }
        }
    }

    private Row disturb(Deployment servers, Redlock engine) throws InterruptedException, ExecutionException {
        Lease held = engine.acquire(engine.request("held").autoExtend(true)).orElseThrow();
        Future<?> fault = threads.submit(() -> {
            servers.inject();
            return event;
        });
        double seconds = secondsWithoutLocks(engine);
        fault.get();
        return row(seconds, held.isValid() ? "kept" : "lost");
    }

    /** Adds up the time from each failed attempt to the next; not a number if locks do not come back. */
    private static double secondsWithoutLocks(Redlock engine) throws InterruptedException {
        long start = System.nanoTime();
        long without = 0;
        for (int attempt = 0; System.nanoTime() - start < LONGEST_WATCH.toNanos(); attempt++) {
            long before = System.nanoTime();
            boolean isServed = isServed(engine, "free-" + attempt);
            if (isServed && before - start > SHORTEST_WATCH.toNanos()) {
                return without / 1e9;
            }
            Thread.sleep(ATTEMPT_PERIOD_MILLIS);
            without += isServed ? 0 : System.nanoTime() - before;
        }
        return Double.NaN;
    }

    private static boolean isServed(Redlock engine, String name) {
        try {
            return engine.tryAcquire(name).map(Lease::release).isPresent();
        } catch (RedlockException refused) {
            return false;
        }
    }

    private Redlock connect(String address) {
        JedisOptionsBuilder nodes = JedisOptions.builder().nodes(address);
        RedlockOptionsBuilder options = RedlockOptions.builder();
        if (isRecommended) {
            options.maxTtl(RECOMMENDED_MAX_TTL);
        }
        if (isRecommended && topology == Topology.ONE_ADDRESS) {
            nodes.addressLag(RECOMMENDED_LAG);
        }
        return JedisRedlock.connect(nodes.build(), options.build());
    }

    private Row row(double seconds, String lease) {
        return new Row()
                .with("event", words(event))
                .with("topology", words(topology))
                .with("options", isRecommended ? "recommended" : "default")
                .with("secondsWithoutLocks", seconds)
                .with("lease", lease);
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
