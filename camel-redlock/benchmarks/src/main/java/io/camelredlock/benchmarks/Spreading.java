// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.component.RedlockClusterEvent;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.apache.camel.CamelContext;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.support.EventNotifierSupport;

/**
 * Members with {@code balance=true}, in one JVM, with default options and one Redis. One member leads everything, and
 * then the others start: how long it takes until each has its share, and what Redis serves while nothing happens. The
 * last row does not balance, for comparison.
 */
final class Spreading {

    private static final List<Size> SIZES = List.of(
            new Size(10, 1_000, true),
            new Size(10, 100, true),
            new Size(2, 1_000, true),
            new Size(20, 1_000, true),
            new Size(10, 100, false));
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private record Size(int members, int namespaces, boolean balance) {}

    private record Member(CamelContext context, List<CamelClusterView> views) {

        int load() {
            return (int) views.stream()
                    .filter(view -> view.getLocalMember().isLeader())
                    .count();
        }
    }

    private final LongAdder expired = new LongAdder();
    private final Size size;
    private final RedisNodes redis;
    private final List<Member> members = new ArrayList<>();

    private Spreading(Size size, RedisNodes redis) {
        this.size = size;
        this.redis = redis;
    }

    public static void main(String[] arguments) throws Exception {
        Duration idle = Duration.ofSeconds(Scale.of(arguments).pick(20, 60));
        Report report = new Report("spreading");
        for (Size size : SIZES) {
            try (RedisNodes redis = RedisNodes.start(1)) {
                report.add(new Spreading(size, redis).measure(idle));
            }
        }
        report.print();
    }

    private Row measure(Duration idle) throws Exception {
        start();
        settle();
        while (members.size() < size.members()) {
            start();
        }
        Row row = new Row()
                .with("members", size.members())
                .with("namespaces", size.namespaces())
                .with("balance", Boolean.toString(size.balance()))
                .with("settledAfterLastStartMs", settle())
                .with("expiredLeases", expired.sum());
        pause(Duration.ofSeconds(2)); // until the members have told each other what they lead

        Usage before = Usage.now(redis);
        long commands = commands();
        pause(idle);
        Usage now = Usage.now(redis);
        double seconds = (now.nanos() - before.nanos()) / 1e9;
        double perSecond = (commands() - commands) / seconds;
        row.with("mostLed", loads().getMax())
                .with("scriptsPerSecond", (now.commands() - before.commands()) / seconds)
                .with("commandsPerSecond", perSecond)
                .with("perMemberPlusNamespace", perSecond / (size.members() + size.namespaces()))
                .with("nodeCpuPercent", (now.nodeMicros() - before.nodeMicros()) / 1e4 / seconds);
        members.forEach(member -> member.context().stop());
        return row;
    }

    private void start() throws Exception {
        DefaultCamelContext context = new DefaultCamelContext();
        context.disableJMX();
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(redis.addresses());
        service.setBalance(size.balance());
        context.addService(service);
        context.getManagementStrategy().addEventNotifier(new EventNotifierSupport() {
            @Override
            public void notify(CamelEvent event) {
                if (event instanceof RedlockClusterEvent change
                        && change.getDetail().startsWith("EXPIRED")) {
                    expired.increment();
                }
            }
        });
        List<CamelClusterView> views = new ArrayList<>();
        for (int number = 0; number < size.namespaces(); number++) {
            views.add(service.getView("namespace-" + number));
        }
        context.start();
        members.add(new Member(context, views));
    }

    /** Returns the milliseconds until every namespace has a leader and, with balancing, every member its share. */
    private double settle() {
        long start = System.nanoTime();
        IntSummaryStatistics loads = loads();
        while (loads.getSum() != size.namespaces() || (size.balance() && loads.getMax() - loads.getMin() > 1)) {
            if (System.nanoTime() - start > PATIENCE.toNanos()) {
                throw new IllegalStateException(size + " has not settled: " + loads);
            }
            pause(Duration.ofMillis(100));
            loads = loads();
        }
        return (System.nanoTime() - start) / 1e6;
    }

    private IntSummaryStatistics loads() {
        return members.stream().mapToInt(Member::load).summaryStatistics();
    }

    /** Includes the commands inside scripts, because one script call can serve many namespaces. */
    private long commands() {
        return Long.parseLong(redis.get(0).info("total_commands_processed"));
    }

    private static void pause(Duration length) {
        long end = System.nanoTime() + length.toNanos();
        while (end - System.nanoTime() > 0) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }
}
