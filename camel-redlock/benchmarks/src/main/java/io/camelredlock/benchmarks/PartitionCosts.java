// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.testkit.RedisNodes;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;

/**
 * The CPU time that the cluster service spends on a start, a move of half the namespaces and a stop, with one route per
 * namespace. It counts the service's own threads and its share of the stopping thread, but not what Camel needs to
 * start and stop the routes. Two members with default options share one Redis. The first size only warms the JVM up.
 */
final class PartitionCosts {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final int partitions;
    private final RedisNodes redis;

    /** The last CPU time of each thread of the service, because idle threads end. */
    private final Map<Long, Long> cpuNanos = new HashMap<>();

    private PartitionCosts(int partitions, RedisNodes redis) {
        this.partitions = partitions;
        this.redis = redis;
    }

    public static void main(String[] arguments) throws Exception {
        Report report = new Report("partitionCosts");
        for (int partitions : List.of(500, 1_000, Scale.of(arguments).pick(2_000, 10_000))) {
            try (RedisNodes redis = RedisNodes.start(1)) {
                report.add(new PartitionCosts(partitions, redis).measure());
            }
        }
        report.print();
    }

    private Row measure() throws Exception {
        long before = serviceNanos();
        RedlockClusterService first = member(true);
        awaitLoad(first, partitions);
        long started = serviceNanos();
        RedlockClusterService second = member(false);
        awaitLoad(second, partitions / 2);
        long moved = serviceNanos();
        CamelContext context = first.getCamelContext();
        long stopping = THREADS.getCurrentThreadCpuTime();
        context.getLifecycleStrategies().forEach(strategy -> strategy.onContextStopping(context));
        stopping = THREADS.getCurrentThreadCpuTime() - stopping;
        second.getCamelContext().stop();
        context.stop();
        return new Row()
                .with("partitions", partitions)
                .with("startCpuMs", (started - before) / 1e6)
                .with("moveCpuMs", (moved - started) / 1e6)
                .with("cpuMsBeforeFirstRouteStops", stopping / 1e6);
    }

    private RedlockClusterService member(boolean withRoutes) throws Exception {
        DefaultCamelContext context = new DefaultCamelContext();
        context.disableJMX();
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(redis.addresses());
        service.setKeyPrefix("redlock:");
        service.setBalance(true);
        context.addService(service);
        for (int number = 0; number < partitions; number++) {
            service.getView("part-" + number);
        }
        RouteBuilder.addRoutes(context, routes -> {
            for (int number = 0; withRoutes && number < partitions; number++) {
                RedlockLeadershipPolicy policy = new RedlockLeadershipPolicy();
                policy.setNamespace("part-" + number);
                policy.setClusterService(service);
                routes.from("direct:part-" + number)
                        .routeId("part-" + number)
                        .routePolicy(policy)
                        .stop();
            }
        });
        context.start();
        return service;
    }

    private void awaitLoad(RedlockClusterService service, int load) {
        long start = System.nanoTime();
        while (service.getNamespaces().stream().filter(service::isLeader).count() < load) {
            if (System.nanoTime() - start > PATIENCE.toNanos()) {
                throw new IllegalStateException("A member has not gained " + load + " namespaces");
            }
            LockSupport.parkNanos(Duration.ofMillis(250).toNanos());
            serviceNanos();
        }
    }

    private long serviceNanos() {
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains("Redlock"))
                .forEach(thread -> cpuNanos.merge(
                        thread.getId(), Math.max(0, THREADS.getThreadCpuTime(thread.getId())), Math::max));
        return cpuNanos.values().stream().mapToLong(Long::longValue).sum();
    }
}
