// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.Deployment.Event;
import io.camelredlock.benchmarks.Deployment.Topology;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.JedisRedlock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Measures each event on each topology: for how long a member gets no free lock, the longest gap between two holders
 * of a contended lock, whether a lease survives, and for how long no member leads in {@code guarded} and in {@code
 * rollCall}. The time includes the event itself. The cases mostly wait, so topologies, options and series of events
 * run side by side.
 *
 * <p>The recommended options are {@code maxTtl=10s} and, for an address that moves, {@code addressLag=10s}.
 */
final class EventCosts {

    private static final Duration RECOMMENDED_MAX_TTL = Duration.ofSeconds(10);
    private static final Duration RECOMMENDED_LAG = Duration.ofSeconds(10);

    /** Longer than any lease, so that the age of servers and Sentinels costs nothing. */
    private static final Duration AGE = Duration.ofSeconds(25);

    /** Every event has shown its effect by then, and a node that lost its data counts again. */
    private static final Duration SHORTEST_WATCH = Duration.ofSeconds(25);

    private static final Duration LONGEST_WATCH = Duration.ofSeconds(150);
    private static final long ATTEMPT_PERIOD_MILLIS = 200;

    /** Each series has servers of its own. An event begins when the one before it has no effect any more. */
    private static final List<List<Event>> SERIES = List.of(
            List.of(Event.NEW_SERVER, Event.LEADER_CRASH, Event.RESTART, Event.FAILOVER),
            List.of(Event.UNUSED_SERVER, Event.PAUSE, Event.EVICTION, Event.FLUSH));

    private final ExecutorService threads;
    private final Topology topology;
    private final boolean isRecommended;
    private final Map<Takeover, Leaders> leaders = new EnumMap<>(Takeover.class);

    private EventCosts(ExecutorService threads, Topology topology, boolean isRecommended) {
        this.threads = threads;
        this.topology = topology;
        this.isRecommended = isRecommended;
    }

    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        Report report = new Report("event-costs");
        boolean isQuick = Scale.of(arguments).isQuick();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<List<Row>>> results = new ArrayList<>();
            for (Topology topology : isQuick ? List.of(Topology.ONE_SERVER) : List.of(Topology.values())) {
                for (List<Event> series : isQuick ? SERIES.subList(0, 1) : SERIES) {
                    results.add(new EventCosts(threads, topology, false).start(series));
                    results.add(new EventCosts(threads, topology, true).start(series));
                }
            }
            for (Future<List<Row>> result : results) {
                result.get().forEach(report::add);
            }
        } finally {
            threads.shutdownNow();
        }
        report.print();
        if (!isQuick) {
            FailOverGaps.main(arguments);
            MemberEvents.main(arguments);
        }
    }

    /** Starts the servers on the caller's thread: starting all at once would overload the machine. */
    private Future<List<Row>> start(List<Event> series) {
        Deployment servers = new Deployment(topology, series.contains(Event.FAILOVER));
        return threads.submit(() -> {
            try (servers) {
                return measure(servers, series);
            } finally {
                leaders.values().forEach(Leaders::close);
            }
        });
    }

    private List<Row> measure(Deployment servers, List<Event> series) throws InterruptedException, ExecutionException {
        if (series.get(0) == Event.UNUSED_SERVER) {
            Thread.sleep(AGE.toMillis());
        }
        try (Redlock engine = connect(servers.address())) {
            List<Row> rows = new ArrayList<>(List.of(row(series.get(0), secondsWithoutLocks(engine), Double.NaN, "-")));
            startLeaders(servers); // Any sooner, they would be the first members of the servers.
            for (Event event : series.subList(1, series.size())) {
                if (event != Event.FAILOVER || topology != Topology.ONE_SERVER) {
                    rows.add(disturb(servers, event, engine));
                }
            }
            return rows;
        }
    }

    /** Returns once each mode has a leader. */
    private void startLeaders(Deployment servers) throws InterruptedException {
        leaders.put(Takeover.GUARDED, new Leaders(() -> connect(servers.address()), threads));
        if (topology != Topology.THREE_NODES && topology != Topology.THREE_SHARDS) {
            leaders.put(Takeover.ROLL_CALL, new Leaders(() -> connect(servers.address(), Takeover.ROLL_CALL), threads));
        }
        for (Leaders ofMode : leaders.values()) {
            ofMode.gapSeconds();
        }
    }

    private Row disturb(Deployment servers, Event event, Redlock engine)
            throws InterruptedException, ExecutionException {
        Lease held =
                engine.acquire(engine.request("held-" + event).autoExtend(true)).orElseThrow();
        try (Contenders contenders = new Contenders(() -> connect(servers.address()), "contended-" + event, threads)) {
            Future<?> fault = threads.submit(() -> {
                servers.inject(event);
                if (event == Event.LEADER_CRASH) {
                    leaders.values().forEach(Leaders::dropLeader);
                }
                return event;
            });
            double seconds = secondsWithoutLocks(engine);
            fault.get();
            Row row = row(event, seconds, contenders.longestGapSeconds(), held.isValid() ? "kept" : "lost");
            held.abandon(); // A release could time out on a busy machine, and end the whole run.
            return row;
        }
    }

    /** Adds up the time from each failed attempt to the next; not a number if locks do not come back. */
    private static double secondsWithoutLocks(Redlock engine) throws InterruptedException {
        long start = System.nanoTime();
        long without = 0;
        while (System.nanoTime() - start < LONGEST_WATCH.toNanos()) {
            long before = System.nanoTime();
            boolean isServed = isServed(engine, "free-" + before);
            if (isServed && before - start > SHORTEST_WATCH.toNanos()) {
                return without / 1e9;
            }
            Thread.sleep(ATTEMPT_PERIOD_MILLIS);
            without += isServed ? 0 : System.nanoTime() - before;
        }
        return Double.NaN;
    }

    static boolean isServed(Redlock engine, String name) {
        try {
            return engine.tryAcquire(name).map(Lease::release).isPresent();
        } catch (RedlockException refused) {
            return false;
        }
    }

    private Redlock connect(String address) {
        return connect(address, Takeover.GUARDED);
    }

    private Redlock connect(String address, Takeover takeover) {
        JedisOptionsBuilder nodes = JedisOptions.builder().nodes(address);
        RedlockOptionsBuilder options = RedlockOptions.builder().takeover(takeover);
        if (isRecommended) {
            options.maxTtl(RECOMMENDED_MAX_TTL);
        }
        if (isRecommended && topology == Topology.ONE_ADDRESS) {
            nodes.addressLag(RECOMMENDED_LAG);
        }
        if (takeover == Takeover.ROLL_CALL) {
            nodes.keyPrefix("roll:"); // Members in guarded would stop the roll call.
        }
        return JedisRedlock.connect(nodes.build(), options.build());
    }

    private Row row(Event event, double seconds, double gapSeconds, String lease) throws InterruptedException {
        return new Row()
                .with("event", words(event))
                .with("topology", words(topology))
                .with("options", isRecommended ? "recommended" : "default")
                .with("secondsWithoutLocks", seconds)
                .with("contendedGapSeconds", gapSeconds)
                .with("lease", lease)
                .with("leaderGapGuarded", leaderGapSeconds(Takeover.GUARDED))
                .with("leaderGapRollCall", leaderGapSeconds(Takeover.ROLL_CALL));
    }

    private double leaderGapSeconds(Takeover takeover) throws InterruptedException {
        Leaders ofMode = leaders.get(takeover);
        return ofMode == null ? Double.NaN : ofMode.gapSeconds();
    }

    static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
