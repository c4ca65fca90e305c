// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.fitness;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.Internals;
import io.camelredlock.component.ManagedRedlockView;
import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockClusterEvent;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.FlakyDatabase;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.spi.RoutePolicy;
import org.apache.camel.support.EventNotifierSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Two members with a short ttl and a database each, and what an operator sees of the first. */
abstract class WatchedMembers extends TwoMembers {

    /** The ways to put a route under a leadership. */
    enum Setup {
        MASTER,
        POLICY,
        /** Under {@code master:}, with a as the preferred member and b as its standby. */
        BALANCED
    }

    static final String ONCE = "?delay=0&repeatCount=1";

    final MeterRegistry meters = new SimpleMeterRegistry();
    final List<String> losses = new CopyOnWriteArrayList<>();
    final CompletableFuture<Boolean> dutiesMayEnd = new CompletableFuture<>();
    FlakyDatabase databaseOfA;
    FlakyDatabase databaseOfB;
    RedlockAdmin admin;
    private final Map<CamelContext, ClusteredRoutePolicy> policies = new HashMap<>();
    private Setup setup = Setup.MASTER;

    @BeforeEach
    void watchMembers() {
        shortenTtl();
        databaseOfA = FlakyDatabase.of(a.context);
        databaseOfB = FlakyDatabase.of(b.context);
        admin = new RedlockAdmin(a.context, null, "a test");
        a.context.getRegistry().bind("meters", meters);
        a.context.getManagementStrategy().addEventNotifier(new EventNotifierSupport() {
            @Override
            public void notify(CamelEvent event) {
                if (event instanceof RedlockClusterEvent ours && ours.getKind() == RedlockClusterEvent.Kind.LOST) {
                    losses.add(ours.getDetail());
                }
            }
        });
    }

    @AfterEach
    void endDuties() {
        dutiesMayEnd.complete(true);
    }

    void use(Setup chosen) {
        setup = chosen;
        if (chosen == Setup.BALANCED) {
            a.service.setBalance(true);
            b.service.setBalance(true);
            b.service.setWeight(0);
        }
    }

    /** Begins a route of the namespace "orders". All routes of a member share one ClusteredRoutePolicy. */
    RouteDefinition from(RouteBuilder builder, String id, String uri, RoutePolicy... more) throws Exception {
        if (setup != Setup.POLICY) {
            return builder.from("master:orders:" + uri).routeId(id).routePolicy(more);
        }
        policies.putIfAbsent(builder.getContext(), ClusteredRoutePolicy.forNamespace("orders"));
        return builder.from(uri)
                .routeId(id)
                .routePolicy(policies.get(builder.getContext()))
                .routePolicy(more);
    }

    void startPolling(TestMember member) throws Exception {
        member.route(TestRoutes.of(
                        r -> from(r, "work", FlakyDatabase.POLL).process(journal.step(member.context.getName()))))
                .start();
    }

    void startHanging(long limit) throws Exception {
        a.route(TestRoutes.of(r ->
                        from(r, "work", "timer:work" + ONCE, stuckAfter(limit)).process(exchange -> hang("a"))))
                .start();
        awaitEntry("a hangs");
    }

    /** Blocks like a read from a silent socket, which no interrupt ends. */
    void hang(String who) {
        journal.write(who + " hangs");
        while (workMayEnd.getCount() > 0) {
            try {
                workMayEnd.await();
            } catch (InterruptedException ignored) {
                journal.write(who + " ignores an interrupt");
            }
        }
    }

    /**
     * Lets a lead again beside its hung exchange, and returns what a listener of the application has last heard. An
     * operator ends the claim, so that no test waits for a long shutdown time-out.
     */
    AtomicBoolean loseAndRegainLease(RedisNodes nodes) throws Exception {
        AtomicBoolean onDuty = new AtomicBoolean();
        a.view("orders").addEventListener((CamelClusterEventListener.Leadership)
                (view, leader) -> onDuty.set(view.getLocalMember().isLeader()));
        nodes.forEach(RedisNode::freeze);
        await("the stop counts as hung").during(TestMember.TTL).untilFalse(onDuty);
        if (a.context.getShutdownStrategy().getTimeout() > PATIENCE.toSeconds()) {
            admin.abandon("orders");
        }
        nodes.forEach(RedisNode::thaw);
        await().untilTrue(onDuty);
        return onDuty;
    }

    /** Gives a a listener that needs until {@link #dutiesMayEnd} for a loss, and starts b, for which a steps down. */
    void meetOtherMemberWithSlowListener(AtomicBoolean onDuty) throws Exception {
        a.peek("orders").addEventListener((CamelClusterEventListener.Leadership) (view, leader) -> {
            if (!view.getLocalMember().isLeader()) {
                dutiesMayEnd.join();
            }
        });
        startPolling(b);
        await().untilFalse(onDuty);
    }

    static RedlockLeadershipPolicy stuckAfter(long millis) {
        RedlockLeadershipPolicy policy = new RedlockLeadershipPolicy();
        policy.setResignWhenStuck(millis);
        return policy;
    }

    void awaitEntry(String entry) {
        await(entry).atMost(PATIENCE).until(() -> journal.has(entry));
    }

    void assertKeepsLease(int seconds) {
        long term = a.peek("orders").fencingToken().orElseThrow();
        await().during(Duration.ofSeconds(seconds))
                .failFast(() -> viewOfA().getFencingToken() != term)
                .until(() -> true);
    }

    ManagedRedlockView viewOfA() {
        return Internals.mbeanOf(a.peek("orders"));
    }

    double resignations(String reason) {
        return meters.get("redlock.leader.resignations")
                .tags("namespace", "orders", "reason", reason)
                .functionCounter()
                .count();
    }
}
