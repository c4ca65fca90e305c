// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests the cost of a thousand led namespaces, and of those whose routes were removed. */
@Isolated("counts the threads and the heap of the JVM")
@Tag("slow")
final class ManyNamespacesIT {

    private static final int NAMESPACES = 1_000;
    private static final int MOST_THREADS =
            60; // nodes, subscriptions, timers, callbacks and listeners, and some of Camel's own
    private static final long MOST_HEAP_BYTES = 100_000_000;

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    @Test
    void aThousandNamespacesAreCheap(RedisNodes nodes) throws Exception {
        long threadsBefore = Thread.activeCount();
        long heapBefore = heapInUse();
        Journal journal = new Journal();
        try (TestMember a = TestMember.of(nodes, "a").withShortTtl().start()) {
            List<RedlockClusterView> views = new ArrayList<>();
            for (int number = 0; number < NAMESPACES; number++) {
                RedlockClusterView view = a.view("namespace-" + number);
                view.addEventListener(journal.leadership());
                views.add(view);
            }

            await().until(() ->
                    views.stream().allMatch(view -> view.getLocalMember().isLeader()));
            await().until(() -> journal.count("leads") >= NAMESPACES);

            assertThat(Thread.activeCount() - threadsBefore).isLessThan(MOST_THREADS);
            assertThat(heapInUse() - heapBefore).isLessThan(MOST_HEAP_BYTES);
            await().during(TestMember.TTL.plusSeconds(1))
                    .atMost(TestMember.TTL.multipliedBy(4))
                    .until(() -> views.stream()
                            .allMatch(view -> view.getLocalMember().isLeader()));
        }
    }

    @Test
    void manyConsumersCostNoThreads(RedisNodes nodes) throws Exception {
        Journal journal = new Journal();
        try (TestMember a = TestMember.started(nodes, "a")) {
            int before = Thread.activeCount();
            a.route(TestRoutes.of(r -> IntStream.range(0, 100)
                    .forEach(number -> r.from("redlock:orders-" + number).process(journal.step("event")))));

            await().until(() -> journal.count("event") == 100);
            assertThat(Thread.activeCount() - before).isLessThan(MOST_THREADS);
        }
    }

    @Test
    void theRoutesOfRemovedNamespacesLeaveTheHeapAndTheirGaugesStay(RedisNodes nodes) throws Exception {
        Journal journal = new Journal();
        MeterRegistry meters = new SimpleMeterRegistry();
        List<String> tenants = List.of("north", "south", "west");
        List<WeakReference<Object>> routes = new ArrayList<>();
        try (TestMember a = TestMember.of(nodes, "a")) {
            a.context.getRegistry().bind("meters", meters);
            a.start();
            for (String tenant : tenants) {
                a.route(TestRoutes.master(tenant, tenant, journal.step(tenant)));
                await().until(() -> journal.has(tenant));
                routes.add(new WeakReference<>(a.context.getRoute(tenant)));
            }
            new RedlockAdmin(a.context, null, "a test").abandon("west");

            for (String tenant : tenants) {
                a.context.getRouteController().stopRoute(tenant);
                assertThat(a.context.removeRoute(tenant)).isTrue();
            }

            await().pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
                System.gc();
                assertThat(routes).extracting(route -> route.refersTo(null)).containsOnly(true);
            });
            assertThat(meters.get("redlock.leader").gauges())
                    .extracting(Gauge::value)
                    .containsExactly(0.0, 0.0, 0.0);
        }
    }

    private static long heapInUse() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
