// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Camel runs on virtual threads with one carrier thread, as in a container with one CPU. */
@Tag("slow")
@Tag("scenario")
@Tag("alone")
class VirtualThreadsIT {

    private static final String RESULT = "result: ";

    @Test
    void aStepThatComputesForLongerThanTheTtlKeepsItsLockAndTheLeadership() {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (RedisNodes redis = RedisNodes.start(1);
                JvmProcess member = onOneCarrier(Member.class, redis, lines)) {
            await().atMost(PATIENCE.multipliedBy(2))
                    .until(() -> !member.isAlive() || lines.stream().anyMatch(line -> line.startsWith(RESULT)));

            assertThat(lines).contains(RESULT + "leads after a step on a VirtualThread");
        }
    }

    @Test
    void aLeaderThatLosesItsTermStopsItsRoutesWhileAStepOccupiesTheCarrier() {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (RedisNodes redis = RedisNodes.start(1);
                JvmProcess member = onOneCarrier(BusyLeader.class, redis, lines)) {
            await().until(() -> lines.contains("computes"));

            redis.get(0).kill();

            await().until(() -> !member.isAlive() || lines.contains("stands still"));
            assertThat(lines).contains("stands still");
        }
    }

    private static JvmProcess onOneCarrier(Class<?> main, RedisNodes redis, List<String> lines) {
        return JvmProcess.of(main)
                .jvmOptions("-Dcamel.threads.virtual.enabled=true", "-Djdk.virtualThreadScheduler.parallelism=1")
                .arguments(redis.addresses())
                .onLine(lines::add)
                .start();
    }

    private static CamelContext memberOf(String nodes) throws Exception {
        RedlockClusterService cluster = new RedlockClusterService();
        cluster.setNodes(nodes);
        cluster.setKeyPrefix("redlock:");
        CamelContext camel = new DefaultCamelContext();
        camel.addService(cluster);
        return camel;
    }

    /** Computes for ever once it leads, and reports when its timer, which has a platform thread, no longer fires. */
    public static final class BusyLeader {

        private BusyLeader() {}

        public static void main(String[] arguments) throws Exception {
            AtomicLong firings = new AtomicLong();
            CamelContext camel = memberOf(arguments[0]);
            RouteBuilder.addRoutes(camel, routes -> {
                routes.from("master:orders:timer:orders?period=100").process(exchange -> firings.incrementAndGet());
                routes.from("direct:report").threads().process(exchange -> {
                    System.out.println("computes");
                    Member.compute(Duration.ofHours(1));
                });
            });
            camel.start();
            await().forever().until(() -> firings.get() > 0);
            new Thread(() -> camel.createProducerTemplate().sendBody("direct:report", "")).start();
            await().forever().pollInterval(Duration.ofSeconds(3)).until(() -> firings.getAndSet(0) == 0);
            System.out.println("stands still");
        }
    }

    /** Reports from the step after the long one, which an exchange that has lost its lock does not reach. */
    public static final class Member {

        private Member() {}

        public static void main(String[] arguments) throws Exception {
            CamelContext camel = memberOf(arguments[0]);
            RedlockClusterService cluster = camel.hasService(RedlockClusterService.class);
            RouteBuilder.addRoutes(camel, routes -> {
                routes.onException(Exception.class).process(failed -> System.out.println(RESULT + "failed"));
                routes.from("master:reports:timer:report?repeatCount=1")
                        .threads() // a quick grant would otherwise leave the work on the timer's platform thread
                        .to("redlock:report")
                        .process(exchange -> compute(Duration.ofSeconds(15)))
                        .process(exchange -> report(
                                cluster.getView("reports").getLocalMember().isLeader()));
            });
            camel.start();
            Thread.currentThread().join();
        }

        private static void compute(Duration time) {
            long start = System.nanoTime();
            while (System.nanoTime() - start < time.toNanos()) {
                Thread.onSpinWait();
            }
        }

        private static void report(boolean leads) {
            System.out.println(RESULT + (leads ? "leads" : "follows") + " after a step on a "
                    + Thread.currentThread().getClass().getSimpleName());
        }
    }
}
