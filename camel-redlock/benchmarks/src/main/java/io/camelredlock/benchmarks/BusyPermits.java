// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.Engine;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.recipes.Permits;
import io.camelredlock.testkit.RedisNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.redisson.Redisson;
import org.redisson.api.RPermitExpirableSemaphore;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/**
 * How busy 5 permits are while 64 threads of three clients each want one for 100 ms, beside Redisson's expirable
 * semaphore, which runs on one Redis only. Each client has its own connections; all are in this JVM.
 */
final class BusyPermits {

    private static final int PERMITS = 5;
    private static final int MEMBERS = 3;
    private static final int THREADS = 64;
    private static final long WORK_MILLIS = 100;
    private static final String NAME = "partner";

    /** {@code acquire} waits for a permit and returns what releases it. */
    private record Member(Callable<Runnable> acquire, Runnable close) {}

    private final AtomicLongArray busyNanos = new AtomicLongArray(MEMBERS);
    private final AtomicInteger inside = new AtomicInteger();
    private final AtomicInteger mostInside = new AtomicInteger();
    private final long from;
    private final long until;

    private BusyPermits(Scale scale) {
        from = System.nanoTime() + TimeUnit.SECONDS.toNanos(scale.pick(2, 5));
        until = from + TimeUnit.SECONDS.toNanos(scale.pick(8, 30));
    }

    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        Scale scale = Scale.of(arguments);
        Report report = new Report("busy-permits");
        report.add(measure(Engine.NAME, 3, BusyPermits::engine, scale));
        report.add(measure(Engine.NAME, 1, BusyPermits::engine, scale));
        report.add(measure("Redisson", 1, BusyPermits::redisson, scale));
        report.print();
    }

    private static Row measure(String client, int size, Function<RedisNodes, Member> connect, Scale scale)
            throws InterruptedException, ExecutionException {
        try (RedisNodes nodes = RedisNodes.start(size)) {
            List<Member> members =
                    Stream.generate(() -> connect.apply(nodes)).limit(MEMBERS).toList();
            Row row = new Row().with("client", client).with("nodes", size);
            new BusyPermits(scale).run(members, row);
            members.forEach(member -> member.close().run());
            return row;
        }
    }

    private void run(List<Member> members, Row row) throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<Long>> callers = new ArrayList<>();
        for (int thread = 0; thread < THREADS; thread++) {
            int number = thread % MEMBERS;
            callers.add(threads.submit(() -> call(members.get(number), number)));
        }
        threads.shutdown();
        long longestWait = 0;
        for (Future<Long> caller : callers) {
            longestWait = Math.max(longestWait, caller.get());
        }
        var busy = IntStream.range(0, MEMBERS).mapToLong(busyNanos::get).summaryStatistics();
        row.with("busyPercent", 100.0 * busy.getSum() / PERMITS / (until - from))
                .with("smallestSharePercent", 100.0 * busy.getMin() / busy.getSum())
                .with("longestWaitMs", longestWait / 1e6)
                .with("mostInside", mostInside.get());
    }

    /** Returns the longest wait. */
    private long call(Member member, int number) throws Exception {
        long longestWait = 0;
        for (long asked = System.nanoTime(); asked < until; asked = System.nanoTime()) {
            Runnable release = member.acquire().call();
            long entered = System.nanoTime();
            mostInside.accumulateAndGet(inside.incrementAndGet(), Math::max);
            Thread.sleep(WORK_MILLIS);
            inside.decrementAndGet();
            busyNanos.addAndGet(number, Math.max(0, Math.min(System.nanoTime(), until) - Math.max(entered, from)));
            release.run();
            longestWait = Math.max(longestWait, entered - asked);
        }
        return longestWait;
    }

    private static Member engine(RedisNodes nodes) {
        Redlock redlock = new Engine(Engine.NAME, nodes, RedlockOptions.defaults()).redlock();
        Permits permits = new Permits(redlock, PERMITS);
        LeaseRequest request = redlock.request(NAME).autoExtend(true).timeout(LeaseRequest.FOREVER);
        return new Member(
                () -> {
                    Lease permit = permits.acquire(request).orElseThrow();
                    return permit::release;
                },
                redlock::close);
    }

    private static Member redisson(RedisNodes nodes) {
        Config config = new Config();
        config.useSingleServer().setAddress("redis://" + nodes.addresses());
        RedissonClient client = Redisson.create(config);
        RPermitExpirableSemaphore semaphore = client.getPermitExpirableSemaphore(NAME);
        semaphore.trySetPermits(PERMITS);
        return new Member(
                () -> {
                    String permit = semaphore.acquire(10, TimeUnit.SECONDS);
                    return () -> semaphore.release(permit);
                },
                () -> client.shutdown(0, 1, TimeUnit.SECONDS));
    }
}
