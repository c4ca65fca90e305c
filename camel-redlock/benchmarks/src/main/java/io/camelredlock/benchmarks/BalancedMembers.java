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
import org.apache.camel.CamelContext;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.support.EventNotifierSupport;

/** Members in this JVM that share namespaces without routes, with default options and one Redis. */
final class BalancedMembers implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private record Member(CamelContext context, List<CamelClusterView> views) {

        int load() {
            return (int) views.stream()
                    .filter(view -> view.getLocalMember().isLeader())
                    .count();
        }
    }

    private final LongAdder expired = new LongAdder();
    private final List<Member> members = new ArrayList<>();
    private final RedisNodes redis;
    private final int namespaces;
    private final boolean balance;

    BalancedMembers(RedisNodes redis, int namespaces, boolean balance) {
        this.redis = redis;
        this.namespaces = namespaces;
        this.balance = balance;
    }

    /** Adds a member, and returns its context for the caller to start. */
    CamelContext add() throws Exception {
        DefaultCamelContext context = new DefaultCamelContext();
        context.disableJMX();
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(redis.addresses());
        service.setKeyPrefix("redlock:");
        service.setBalance(balance);
        context.addService(service);
        context.getManagementStrategy().addEventNotifier(new EventNotifierSupport() {
            @Override
            public void notify(CamelEvent event) {
                if (event instanceof RedlockClusterEvent change) {
                    expired.add(change.getDetail().startsWith("EXPIRED") ? 1 : 0);
                }
            }
        });
        List<CamelClusterView> views = new ArrayList<>();
        for (int number = 0; number < namespaces; number++) {
            views.add(service.getView("namespace-" + number));
        }
        members.add(new Member(context, views));
        return context;
    }

    /** Returns the milliseconds until every namespace has a leader and, with balancing, every member its share. */
    double settle() throws InterruptedException {
        long start = System.nanoTime();
        for (IntSummaryStatistics loads = loads(); !isSettled(loads); loads = loads()) {
            if (System.nanoTime() - start > PATIENCE.toNanos()) {
                throw new IllegalStateException(namespaces + " namespaces have not settled: " + loads);
            }
            Thread.sleep(100);
        }
        return (System.nanoTime() - start) / 1e6;
    }

    private boolean isSettled(IntSummaryStatistics loads) {
        return loads.getSum() == namespaces && (!balance || loads.getMax() - loads.getMin() <= 1);
    }

    IntSummaryStatistics loads() {
        return members.stream().mapToInt(Member::load).summaryStatistics();
    }

    long expiredLeases() {
        return expired.sum();
    }

    /** Includes the commands inside scripts, because one script call can serve many namespaces. */
    long commands() {
        return Long.parseLong(redis.get(0).info("total_commands_processed"));
    }

    @Override
    public void close() {
        members.forEach(member -> member.context().stop());
    }
}
