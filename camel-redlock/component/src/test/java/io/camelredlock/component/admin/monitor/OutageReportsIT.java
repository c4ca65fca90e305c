// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.admin.monitor.HeldLocksReport;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.internal.takeover.InfoLog;
import io.camelredlock.core.internal.takeover.TakeoverDelayReporter;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodes;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** What an operator sees of an outage that costs no takeover wait, and of a leader that dies. */
@Tag("slow")
@Isolated("reads the log")
final class OutageReportsIT {

    private final RedisNodes nodes = RedisNodes.start(1);
    private final TestMember member = TestMember.of(nodes, "a").withShortTtl();
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final CompletableFuture<?> workMayEnd = new CompletableFuture<>();
    private final List<Lease> leases = new CopyOnWriteArrayList<>();

    @BeforeEach
    void start() throws Exception {
        member.context.getRegistry().bind("meters", meters);
        member.service.getConfiguration().setClusterId("shop");
        member.addService()
                .route(TestRoutes.of(r -> r.from("seda:in?concurrentConsumers=2")
                        .to("redlock:x?lockName=${body}")
                        .process(exchange -> {
                            leases.add(exchange.getProperty(RedlockConstants.LEASE, Lease.class));
                            workMayEnd.join();
                        })))
                .start();
    }

    @AfterEach
    void stop() {
        workMayEnd.complete(null);
        member.close();
        nodes.close();
    }

    @Test
    void aLeaseInDoubtShowsAndOutlastsThatLook() {
        lock("order");
        assertThat(gauge("redlock.leases.in.doubt")).isZero();

        nodes.get(0).freeze();

        await().until(() -> gauge("redlock.leases.in.doubt") == 1);
        assertThat(overview()).contains("name=order, inDoubt=true, claim=false");
        assertThat(HeldLocksReport.of(member.context, member.service.redlock()).toString())
                .contains("IN DOUBT");
        assertThat(gauge("redlock.lock.oldest.seconds")).isPositive();

        nodes.get(0).thaw();

        await().until(() -> gauge("redlock.leases.in.doubt") == 0);
        assertThat(overview()).contains("name=order, inDoubt=false, claim=false");
        assertThat(leases.getFirst().isValid()).isTrue();
    }

    @Test
    void aClaimCountsInTheAgeOfTheOldestLock() {
        lock("hung");
        nodes.get(0).freeze();
        await().until(() -> !leases.getFirst().isValid());
        nodes.get(0).thaw();
        double ageOfClaim = gauge("redlock.lock.oldest.seconds");

        lock("ordinary");

        assertThat(overview()).contains("name=hung, inDoubt=false, claim=true");
        assertThat(gauge("redlock.lock.oldest.seconds"))
                .isGreaterThanOrEqualTo(ageOfClaim)
                .isGreaterThan(1);
    }

    @Test
    void aLossOfDataIsCountedAndLoggedWithItsCause() {
        lock("order");
        try (InfoLog log = new InfoLog(TakeoverDelayReporter.class)) {
            nodes.get(0).flush();
            await().until(() -> changes("flush") == 1);
            // Two losses count as one until the node has a new marker key, and a grant proves that it has.
            lock("next");

            nodes.get(0).kill();
            nodes.get(0).restartEmpty();
            await().until(() -> changes("restart") == 1);

            await().untilAsserted(() ->
                    assertThat(String.join("\n", log.lines())).contains("Redis lost its data", "Redis restarted"));
            assertThat(List.of(changes("flush"), changes("restart"), changes("failover")))
                    .containsExactly(1.0, 1.0, 0.0);
        }
    }

    /** The third leader follows an orderly end, soon after the death of the first. */
    @Test
    void aNewLeaderSaysWhetherTheLastOneHasDied() throws Exception {
        FaultProxy link = nodes.get(0).newProxy();
        try (TestMember dying = TestMember.of(link.address(), "dying").withShortTtl();
                TestMember third = TestMember.of(nodes, "third").withShortTtl();
                InfoLog log = new InfoLog(LeaderElection.class)) {
            dying.service.getConfiguration().setClusterId("shop");
            third.service.getConfiguration().setClusterId("shop");
            dying.start().leading("orders");
            link.cut();
            member.leading("orders");
            third.start().view("orders");
            member.close();
            third.leading("orders");

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("now the leader"))
                    .map(line -> line.contains("did not hand over"))
                    .containsExactly(false, true, false);
        }
    }

    private void lock(String name) {
        int before = leases.size();
        member.context.createProducerTemplate().sendBody("seda:in", name);
        await().until(() -> leases.size() > before);
    }

    private String overview() {
        return new RedlockAdmin(member.context, null, "test").overview().toString();
    }

    private double gauge(String name) {
        return meters.get(name).gauge().value();
    }

    private double changes(String cause) {
        return meters.get("redlock.data.changes")
                .tag("cause", cause)
                .functionCounter()
                .count();
    }
}
