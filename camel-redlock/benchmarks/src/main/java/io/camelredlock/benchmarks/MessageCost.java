// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.Samples;
import io.camelredlock.benchmarks.routes.Application;
import io.camelredlock.benchmarks.routes.DistantLink;
import io.camelredlock.benchmarks.routes.Effort;
import io.camelredlock.benchmarks.routes.GuardedRoutes;
import io.camelredlock.benchmarks.routes.Postgres;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Measures the cost of a message in a Camel route with a lock, a permit or a key, beside Redisson, Spring Integration
 * and Camel's JDBC repository. All routes take turns in one JVM. For a profiler, {@code -Droutes=REGEX} selects some of
 * them.
 *
 * <p>The part {@code callers} calls each route from threads that wait for it. The part {@code queues} puts a backlog
 * into {@code seda:}, with one consumer and with eight. {@code -Dparts=NAME} selects one.
 */
final class MessageCost {

    private record Series(String route, boolean isDuplicate, int threads, List<Effort> turns, Row row) {}

    private record QueueSeries(String route, int consumers, List<Effort> turns, Samples times) {

        void send(Application application, List<String> keys) {
            application.sendThroughQueue(route, keys, consumers);
        }

        void measure(Application application, List<String> keys) {
            turns.add(Effort.perItem(keys.size(), () -> {
                long began = System.nanoTime();
                send(application, keys);
                times.add(System.nanoTime() - began);
            }));
        }

        Row row(int messages) {
            Effort effort = Effort.median(turns);
            return new Row()
                    .with("route", route)
                    .with("consumers", consumers)
                    .with("perSecond", messages * 1e6 / times.medianMicros())
                    .with("cpuMicros", effort.cpuMicros())
                    .with("allocatedKb", effort.kilobytes());
        }
    }

    private final LongAdder worked = new LongAdder();
    private final List<Series> all = new ArrayList<>();
    private final Optional<Integer> postgres;
    private final Scale scale;

    private MessageCost(Optional<Integer> postgres, Scale scale) {
        this.postgres = postgres;
        this.scale = scale;
        Stream.of(
                        GuardedRoutes.BARE,
                        GuardedRoutes.LOCK_STEP,
                        GuardedRoutes.ASYNCHRONOUS_LOCK,
                        GuardedRoutes.LOCK_POLICY,
                        GuardedRoutes.REDISSON_LOCK,
                        GuardedRoutes.SPRING_LOCK,
                        GuardedRoutes.PERMIT,
                        GuardedRoutes.ASYNCHRONOUS_PERMIT,
                        GuardedRoutes.REDISSON_PERMIT)
                .forEach(route -> add(route, false));
        for (boolean isDuplicate : List.of(false, true)) {
            add(GuardedRoutes.KEY, isDuplicate);
            postgres.ifPresent(port -> add(GuardedRoutes.JDBC_KEY, isDuplicate));
        }
        all.removeIf(series -> !isSelected(series.route()));
    }

    public static void main(String[] arguments) throws Exception {
        Report report = new Report("message-cost");
        String parts = System.getProperty("parts", "callers,queues");
        if (parts.contains("callers")) {
            measureCallers(Scale.of(arguments), report);
        }
        if (parts.contains("queues")) {
            measureQueues(Scale.of(arguments), report);
        }
        report.print();
    }

    private static void measureCallers(Scale scale, Report report) throws Exception {
        // Like the Redis beside it, it never waits for the disk.
        Optional<Integer> postgres =
                isSelected(GuardedRoutes.JDBC_KEY) ? Postgres.start("fsync=off") : Optional.empty();
        if (postgres.isEmpty() && isSelected(GuardedRoutes.JDBC_KEY)) {
            System.out.println("The JDBC repository is left out, because PostgreSQL's initdb is not on the PATH.");
        }
        MessageCost cost = new MessageCost(postgres, scale);
        cost.measureEffort();
        cost.countRoundTrips();
        cost.all.forEach(series -> report.add(series.row()));
    }

    private static void measureQueues(Scale scale, Report report) throws Exception {
        List<QueueSeries> queues = Stream.of(
                        GuardedRoutes.BARE,
                        GuardedRoutes.LOCK_STEP,
                        GuardedRoutes.ASYNCHRONOUS_LOCK,
                        GuardedRoutes.PERMIT)
                .filter(MessageCost::isSelected)
                .flatMap(route -> Stream.of(1, 8)
                        .map(consumers -> new QueueSeries(route, consumers, new ArrayList<>(), new Samples())))
                .toList();
        int messages = scale.pick(500, 2_000);
        try (RedisNodes nodes = RedisNodes.start(1);
                GuardedRoutes routes = new GuardedRoutes(nodes.addresses(), Optional.empty(), () -> {});
                Application application = new Application(nodes.addresses(), routes)) {
            for (int sent = 0; sent < scale.warmUpLocks(); sent += messages) {
                queues.forEach(queue -> queue.send(application, Application.newKeys(messages)));
            }
            for (int turn = 0; turn < scale.pick(3, 9); turn++) {
                queues.forEach(queue -> queue.measure(application, Application.newKeys(messages)));
            }
        }
        queues.forEach(queue -> report.add(queue.row(messages)));
    }

    private static boolean isSelected(String route) {
        return route.matches(System.getProperty("routes", ".*"));
    }

    private void add(String route, boolean isDuplicate) {
        for (int threads : List.of(1, GuardedRoutes.THREADS)) {
            Row row = new Row()
                    .with("route", route)
                    .with("message", isDuplicate ? "duplicate" : "new")
                    .with("threads", threads);
            all.add(new Series(route, isDuplicate, threads, new ArrayList<>(), row));
        }
    }

    private void measureEffort() throws Exception {
        int turns = scale.pick(3, 9);
        try (RedisNodes nodes = RedisNodes.start(1);
                GuardedRoutes routes = new GuardedRoutes(nodes.addresses(), postgres, worked::increment);
                Application application = new Application(nodes.addresses(), routes)) {
            for (Series series : all) {
                if (series.threads() > 1) {
                    send(application, series, keys(application, series, scale.warmUpLocks()));
                }
            }
            for (int turn = 0; turn <= turns; turn++) {
                for (Series series : all) {
                    List<String> keys = keys(application, series, scale.pick(500, 2_000));
                    series.turns().add(Effort.perItem(keys.size(), () -> send(application, series, keys)));
                }
            }
        }
        for (Series series : all) {
            Effort warm = Effort.median(series.turns().subList(1, 1 + turns));
            series.row().with("cpuMicros", warm.cpuMicros()).with("allocatedKb", warm.kilobytes());
        }
    }

    private void countRoundTrips() throws Exception {
        Optional<FaultProxy> database = postgres.map(port -> DistantLink.of(FaultProxy.to(Postgres.HOST, port)));
        try (RedisNodes nodes = RedisNodes.start(1);
                FaultProxy redis = DistantLink.of(nodes.get(0).newProxy());
                GuardedRoutes routes =
                        new GuardedRoutes(redis.address(), database.map(FaultProxy::port), worked::increment);
                Application application = new Application(redis.address(), routes)) {
            for (Series series : all) {
                List<String> keys = keys(application, series, series.threads() * scale.pick(5, 15));
                series.row()
                        .with("roundTrips", send(application, series, keys) * 1e3 / DistantLink.ROUND_TRIP.toNanos());
            }
        } finally {
            database.ifPresent(FaultProxy::close);
        }
    }

    private static List<String> keys(Application application, Series series, int count) {
        List<String> keys = Application.newKeys(count);
        if (series.isDuplicate()) {
            application.send(series.route(), keys, GuardedRoutes.THREADS).join();
        }
        return keys;
    }

    /** Returns the median time of a message in microseconds. */
    private double send(Application application, Series series, List<String> keys) {
        worked.reset();
        double micros =
                application.send(series.route(), keys, series.threads()).join().medianMicros();
        if (worked.sum() != (series.isDuplicate() ? 0 : keys.size())) {
            throw new IllegalStateException(
                    series.row().json() + " worked on " + worked + " of " + keys.size() + " messages");
        }
        return micros;
    }
}
