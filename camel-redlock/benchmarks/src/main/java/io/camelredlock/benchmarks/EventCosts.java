// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.Deployment.Event;
import io.camelredlock.benchmarks.Deployment.Topology;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Measures what each event of Redis costs a {@link Workload}: with our default options, with {@code takeover=guarded},
 * and with Redisson. The events mostly wait, so those of one client run side by side, each on servers of its own.
 *
 * <p>{@code events=hang,flush} and {@code clients=default,guarded,redisson} select cases. A name that stands twice
 * gives two samples.
 */
final class EventCosts {

    private enum Client {
        DEFAULT,
        GUARDED,
        REDISSON;

        LockingMember connect(Deployment servers) {
            return switch (this) {
                case DEFAULT ->
                    LockingMember.OnEngine.connect(
                            servers.address(), RedlockOptions.defaults().takeover());
                case GUARDED -> LockingMember.OnEngine.connect(servers.address(), Takeover.GUARDED);
                case REDISSON -> LockingMember.OnRedisson.connect(servers);
            };
        }

        /** Several masters have no roll call, and Redisson has deprecated its lock for them. */
        boolean runsOn(Topology topology) {
            return this == DEFAULT || (topology != Topology.THREE_MASTERS && topology != Topology.THREE_SHARDS);
        }
    }

    /** The event comes between one and two such times after the start, so that it meets the extensions at random. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    /** After this time, a call that began during the event has returned, and a lock of Redisson has expired. */
    private static final Duration SHORTEST_WATCH = Duration.ofSeconds(35);

    private static final Duration LONGEST_WATCH = Duration.ofSeconds(150);

    private EventCosts() {}

    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        Report report = new Report("event-costs");
        List<Event> events = Scale.of(arguments).isQuick() ? List.of(Event.RESTART) : chosen("events", Event.class);
        for (Client client : chosen("clients", Client.class)) {
            measureSideBySide(client, events, report);
        }
        report.print();
    }

    private static void measureSideBySide(Client client, List<Event> events, Report report)
            throws InterruptedException, ExecutionException {
        Phaser start = new Phaser(1);
        List<Future<Row>> rows = new ArrayList<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Event event : events) {
                if (client.runsOn(event.topology())) {
                    // Starting all servers at once would overload the machine.
                    Deployment servers = new Deployment(event.topology());
                    start.register();
                    rows.add(threads.submit(() -> measure(servers, event, client, start)));
                }
            }
            start.arriveAndDeregister();
            for (Future<Row> row : rows) {
                report.add(row.get());
            }
        } finally {
            start.forceTermination();
            threads.shutdownNow();
        }
    }

    private static <E extends Enum<E>> List<E> chosen(String setting, Class<E> type) {
        String names = System.getProperty(setting);
        return names == null
                ? List.of(type.getEnumConstants())
                : Stream.of(names.toUpperCase(Locale.ROOT).split(","))
                        .map(name -> Enum.valueOf(type, name))
                        .toList();
    }

    private static Row measure(Deployment servers, Event event, Client client, Phaser start)
            throws InterruptedException {
        try (servers;
                Workload work = new Workload(client.connect(servers), client.connect(servers))) {
            start.arriveAndAwaitAdvance();
            Thread.sleep(ThreadLocalRandom.current().nextLong(SETTLING.toMillis(), 2 * SETTLING.toMillis()));
            work.beginWatch();
            long beginNanos = System.nanoTime();
            servers.inject(event);
            long endNanos = System.nanoTime();
            Thread.sleep(SHORTEST_WATCH);
            while (!work.hasRecovered() && System.nanoTime() - endNanos < LONGEST_WATCH.toNanos()) {
                Thread.sleep(Duration.ofSeconds(1));
            }
            return work.finish(new Row()
                    .with("event", words(event))
                    .with("client", words(client))
                    .with("eventSeconds", (endNanos - beginNanos) / 1e9));
        } finally {
            start.forceTermination(); // The other cases must not wait for one that has failed.
        }
    }

    static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
