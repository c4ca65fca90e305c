// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.Deployment.Topology;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.JvmProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Measures the price of the roll call: the seconds from the start of a member to its first free lock, after other
 * members have come or gone. {@code guarded} has no roll call.
 */
final class MemberEvents {

    private MemberEvents() {}

    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        List<Topology> topologies = Scale.of(arguments).isQuick()
                ? List.of(Topology.ONE_SERVER)
                : List.of(Topology.ONE_SERVER, Topology.ONE_ADDRESS, Topology.SENTINEL);
        List<Callable<Row>> cases = new ArrayList<>();
        for (Topology topology : topologies) {
            cases.add(() -> measure(topology, Takeover.ROLL_CALL));
            cases.add(() -> measure(topology, Takeover.GUARDED));
        }
        Report report = new Report("member-events");
        try (ExecutorService sideBySide = Executors.newCachedThreadPool()) {
            for (Future<Row> row : sideBySide.invokeAll(cases, 15, TimeUnit.MINUTES)) {
                report.add(row.get());
            }
        }
        report.print();
    }

    private static Row measure(Topology topology, Takeover mode) throws InterruptedException {
        try (Deployment servers = new Deployment(topology)) {
            Member member = new Member(servers.address(), mode);
            return new Row()
                    .with("topology", EventCosts.words(topology))
                    .with("takeover", EventCosts.words(mode))
                    .with("newServers", member.secondsToFirstLock())
                    .with("afterStop", member.secondsToFirstLock())
                    .with("besideAnother", secondsAfter(member, other -> {}))
                    .with("afterKill", secondsAfter(member, JvmProcess::kill))
                    .with("afterFreeze", secondsAfter(member, JvmProcess::freeze));
        }
    }

    /** A frozen process looks like one that was killed on another machine. */
    private static double secondsAfter(Member member, Consumer<JvmProcess> event) throws InterruptedException {
        CountDownLatch served = new CountDownLatch(1);
        try (JvmProcess other = JvmProcess.of(Member.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                .arguments(member.address(), member.mode().name())
                .onLine(line -> served.countDown())
                .start()) {
            served.await();
            event.accept(other);
            double seconds = member.secondsToFirstLock();
            other.kill();
            Thread.sleep(RedlockOptions.defaults().longestHold().plusSeconds(5)); // The next case must not wait for it.
            return seconds;
        }
    }

    /** The settings of all members of one case. */
    record Member(String address, Takeover mode) {

        /** Takes one lock, releases it, and waits to be killed. */
        public static void main(String[] arguments) throws IOException, InterruptedException {
            try (Redlock engine = new Member(arguments[0], Takeover.valueOf(arguments[1])).connect()) {
                takeFreeLock(engine);
                System.out.println("served");
                System.in.readAllBytes();
            }
        }

        double secondsToFirstLock() throws InterruptedException {
            long startNanos = System.nanoTime();
            try (Redlock engine = connect()) {
                takeFreeLock(engine);
                return (System.nanoTime() - startNanos) / 1e9;
            }
        }

        Redlock connect() {
            return JedisRedlock.connect(
                    JedisOptions.builder().nodes(address).build(),
                    RedlockOptions.builder().takeover(mode).build());
        }

        static void takeFreeLock(Redlock engine) throws InterruptedException {
            LeaseRequest request = engine.request(UUID.randomUUID().toString()).timeout(Duration.ofMinutes(3));
            engine.acquire(request).orElseThrow().releaseAsync(); // A release could time out on a busy machine.
        }
    }
}
