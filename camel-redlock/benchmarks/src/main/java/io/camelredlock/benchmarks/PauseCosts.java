// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.Engine;
import io.camelredlock.benchmarks.clients.Samples;
import io.camelredlock.benchmarks.routes.RouteMember;
import io.camelredlock.benchmarks.routes.RouteMember.Service;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;

/**
 * How soon a {@code master:} route obeys a pause and its end, and what {@code clusterActions} adds to a change of
 * leader. Each of those members is a JVM of its own. Meanwhile idle members in this JVM show what the list of pauses
 * adds to their traffic.
 */
final class PauseCosts {

    private PauseCosts() {}

    public static void main(String[] arguments) throws Exception {
        Report times = new Report("pause");
        Report traffic = new Report("pause-traffic");
        try (IdleMember plain = new IdleMember();
                IdleMember one = new IdleMember();
                IdleMember thousand = new IdleMember()) {
            thousand.start(1_000);
            one.start(1);
            plain.start(0);
            Calm.await();
            List<IdleMember> idle = List.of(plain, one, thousand);
            idle.forEach(IdleMember::beginCount);
            for (int nodes : new int[] {1, 3}) {
                measure(nodes, Scale.of(arguments).pick(2, 15), times);
            }
            idle.forEach(member -> traffic.add(member.traffic()));
        }
        times.print();
        traffic.print();
    }

    private static void measure(int nodes, int rounds, Report report) throws Exception {
        Samples without = new Samples();
        Samples with = new Samples();
        Samples paused = new Samples();
        Samples resumed = new Samples();
        try (RedisNodes first = RedisNodes.start(nodes);
                RedisNodes second = RedisNodes.start(nodes);
                RouteGroup plain = new RouteGroup("plain", Service.REDLOCK, 1, first.addresses());
                RouteGroup pausable =
                        new RouteGroup("pausable", Service.REDLOCK_CLUSTER_ACTIONS, 1, second.addresses())) {
            RouteGroup.addMembers(List.of(plain, pausable));
            plain.awaitRoutes(1);
            pausable.awaitRoutes(1);
            RouteGroup.addMembers(List.of(plain, pausable));
            for (int round = 0; round < rounds; round++) {
                resign(plain, without);
                resign(pausable, with);
            }
            for (int round = 0; round < rounds; round++) {
                Thread.sleep(1_000);
                pausable.measurePause(paused, resumed);
            }
        }
        report.add(row("resign", nodes, without));
        report.add(row("resign, with clusterActions", nodes, with)
                .with("ratio", with.medianMicros() / without.medianMicros()));
        report.add(row("pause, until the state is paused", nodes, paused));
        report.add(row("resume, until the first message", nodes, resumed));
    }

    /**
     * A JVM compiles much after its start and after its first change of leader, which must not slow the other group.
     */
    private static void resign(RouteGroup group, Samples gaps) throws InterruptedException {
        if (gaps.size() < 2) {
            Calm.await();
        }
        Thread.sleep(650); // a member that has resigned rests for a second, which two turns cover
        group.measureResignation(gaps);
    }

    private static Row row(String event, int nodes, Samples times) {
        return new Row()
                .with("event", event)
                .with("nodes", nodes)
                .with("medianMs", times.medianMicros() / 1e3)
                .with("maxMs", times.maxMicros() / 1e3);
    }

    /** A member without routes, on its own Redis behind a proxy that counts the bytes. */
    private static final class IdleMember implements AutoCloseable {

        private final RedisNodes redis = RedisNodes.builder().nodes(1).proxied().start();
        private final CamelContext context = new DefaultCamelContext();
        private int names;
        private long startBytes;
        private long startNanos;

        /** Pauses so many names and resumes every second one. Without names, the member lacks the option. */
        void start(int count) throws Exception {
            names = count;
            RedlockClusterService service = (RedlockClusterService) RouteMember.create(
                    count == 0 ? Service.REDLOCK : Service.REDLOCK_CLUSTER_ACTIONS, redis.addresses());
            context.addService(service);
            context.start();
            Engine.awaitAllNodes(service.redlock());
            for (int name = 0; name < count; name++) {
                service.redlock().pauses().pause("job" + name, "a measurement", "a benchmark", null);
                if (name % 2 == 1) {
                    service.redlock().pauses().resume("job" + name);
                }
            }
        }

        void beginCount() {
            startBytes = bytes();
            startNanos = System.nanoTime();
        }

        Row traffic() {
            return new Row()
                    .with("names", names)
                    .with("bytesPerSecond", (bytes() - startBytes) * 1e9 / (System.nanoTime() - startNanos));
        }

        private long bytes() {
            return redis.get(0).proxy().requestBytes() + redis.get(0).proxy().replyBytes();
        }

        @Override
        public void close() {
            context.stop();
            redis.close();
        }
    }
}
