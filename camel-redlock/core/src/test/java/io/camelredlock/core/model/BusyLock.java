// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Callers that ask for one lock again as soon as they have released it, with default options and in virtual time. */
public final class BusyLock {

    private static final String NAME = "account";

    /** Starts an engine, and returns its {@code acquireAsync}. */
    public interface Engine {

        Engine TODAY = (nodes, options, environment) -> new Redlock(nodes, options, environment)::acquireAsync;

        Function<LeaseRequest, CompletableFuture<Optional<Lease>>> start(
                List<ModelNode> nodes, RedlockOptions options, Environment environment);
    }

    /**
     * A workload. Each member has eight callers and a round trip of 0.5 ms, but the last may differ.
     *
     * @param longPercent the part of the holds that take 50 ms instead of {@code workMillis}. They are evenly spread,
     *     so that two runs compare.
     */
    public record Load(
            int nodes, int members, int callersOfLast, double furtherMillis, double workMillis, int longPercent) {

        public BusyLock start(Engine others, Engine last) {
            return start(others, last, RedlockOptions.UNLIMITED);
        }

        /** All callers have so many retries. */
        public BusyLock start(Engine others, Engine last, int retryCount) {
            BusyLock lock = new BusyLock(this);
            for (int member = 1; member < members; member++) {
                lock.join(others, 8, 0.5, retryCount);
            }
            lock.join(last, callersOfLast, 0.5 + furtherMillis, retryCount);
            return lock;
        }

        public BusyLock start() {
            return start(Engine.TODAY, Engine.TODAY);
        }
    }

    private record Wait(int member, long nanos) {}

    private final Random random = new Random(1);
    private final List<Wait> waits = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private final List<Function<LeaseRequest, CompletableFuture<Optional<Lease>>>> engines = new ArrayList<>();
    private final Load load;
    private final ModelCluster cluster;
    private final VirtualTime time;
    private int members;
    private int holders;

    private BusyLock(Load load) {
        this.load = load;
        this.cluster = new ModelCluster(load.nodes());
        this.time = cluster.time();
    }

    /** Lets a further member ask now and then with so many retries, and returns how often it got the lock. */
    public double percentWonBy(Engine engine, int retryCount) {
        return percentWonBy(engine, request -> request.retryCount(retryCount));
    }

    /** The same, with any change to a request that waits for ever. */
    public double percentWonBy(Engine engine, UnaryOperator<LeaseRequest> change) {
        return percentWon(connect(engine, 0.5, change));
    }

    /** Lets a further caller of the last member ask now and then for the lock together with a free one. */
    public double percentWonWithSecondName(Duration timeout) {
        LeaseRequest both = request(Resource.lock(NAME), Resource.lock("other")).timeout(timeout);
        return percentWon(() -> engines.getLast().apply(both));
    }

    private double percentWon(Supplier<CompletableFuture<Optional<Lease>>> acquire) {
        int won = 0;
        for (int visit = 0; visit < 200; visit++) {
            time.pass(Duration.ofNanos(random.nextLong(2_000_000, 22_000_000)));
            Optional<Lease> lease = cluster.await(acquire.get());
            lease.ifPresent(Lease::releaseAsync);
            won += lease.isPresent() ? 1 : 0;
        }
        return won / 2.0;
    }

    /** Adds a member that has subscribed, and never tries. */
    public BusyLock withFrozenWaiter() {
        cluster.member("frozen").links().forEach(link -> link.watch(Resource.lock(NAME)));
        return this;
    }

    /** Runs until there have been so many holds. */
    public BusyLock run(int holds) {
        for (int millis = 0; waits.size() < holds && millis < 100 * holds; millis++) {
            time.pass(Duration.ofMillis(1));
        }
        assertThat(faults).isEmpty();
        assertThat(waits.size()).as("holds").isGreaterThanOrEqualTo(holds);
        return this;
    }

    public double holdsPerSecond() {
        return waits.size() * 1e9 / time.nanos();
    }

    public double scriptsPerHold() {
        ModelServer server = cluster.servers().get(0);
        return (double) (server.count(Verb.ACQUIRE) + server.count(Verb.RELEASE) + server.count(Verb.UNDO))
                / waits.size();
    }

    public double percentOfLast() {
        return 100.0 * waitsOfLast().count() / waits.size();
    }

    public double waitMillis(int percentile) {
        return millis(waits.stream(), percentile);
    }

    public double waitMillisOfLast(int percentile) {
        return millis(waitsOfLast(), percentile);
    }

    private Stream<Wait> waitsOfLast() {
        return waits.stream().filter(wait -> wait.member() == members);
    }

    private static double millis(Stream<Wait> waits, int percentile) {
        long[] sorted = waits.mapToLong(Wait::nanos).sorted().toArray();
        return sorted.length == 0 ? Double.POSITIVE_INFINITY : sorted[(sorted.length - 1) * percentile / 100] / 1e6;
    }

    private void join(Engine engine, int callers, double tripMillis, int retryCount) {
        Supplier<CompletableFuture<Optional<Lease>>> acquire =
                connect(engine, tripMillis, request -> request.retryCount(retryCount));
        for (int caller = 0; caller < callers; caller++) {
            call(members, acquire);
        }
    }

    private Supplier<CompletableFuture<Optional<Lease>>> connect(
            Engine engine, double tripMillis, UnaryOperator<LeaseRequest> change) {
        int member = ++members;
        ClientClock clock = new ClientClock(time, 1);
        RedlockOptions options = RedlockOptions.builder()
                .memberId("member-" + member)
                .takeover(Takeover.GUARDED)
                .build();
        List<ModelNode> links = cluster.servers().stream()
                .map(server -> new ModelNode(time, clock, server))
                .toList();
        for (ModelNode link : links) {
            link.delay(() -> nanosNear(tripMillis / 2));
            link.checkEvery(options.maxTtl().dividedBy(4));
        }
        var acquire = engine.start(links, options, new Environment(clock, clock, Runnable::run, random, () -> {}));
        engines.add(acquire);
        LeaseRequest request = change.apply(request(Resource.lock(NAME)));
        return () -> acquire.apply(request);
    }

    private static LeaseRequest request(Resource... resources) {
        return new LeaseRequest(
                List.of(resources),
                RedlockOptions.defaults().ttl(),
                LeaseRequest.FOREVER,
                RedlockOptions.UNLIMITED,
                false,
                LeaseRequest.FOREVER,
                null);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The action records a failure.
    private void call(int member, Supplier<CompletableFuture<Optional<Lease>>> acquire) {
        long asked = time.nanos();
        acquire.get().thenApply(Optional::orElseThrow).whenComplete((lease, failure) -> {
            if (failure != null || ++holders > 1) {
                faults.add(holders + " holders, failure: " + failure);
                return;
            }
            waits.add(new Wait(member, time.nanos() - asked));
            Runnable release = () -> {
                holders--;
                lease.releaseAsync().thenRun(() -> call(member, acquire));
            };
            time.schedule(
                    release,
                    nanosNear(waits.size() * load.longPercent() % 100 < load.longPercent() ? 50 : load.workMillis()));
        });
    }

    private long nanosNear(double millis) {
        return (long) (millis * 1e6 * random.nextDouble(0.9, 1.1));
    }

    @Override
    public String toString() {
        return "%.0f/s, %.2f scripts, p99 %.0f, max %.0f ms; last: %.1f %%, median %.1f, p99 %.0f ms"
                .formatted(
                        holdsPerSecond(),
                        scriptsPerHold(),
                        waitMillis(99),
                        waitMillis(100),
                        percentOfLast(),
                        waitMillisOfLast(50),
                        waitMillisOfLast(99));
    }
}
