// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.Internals;
import io.camelredlock.component.fixture.BrokenComponent;
import io.camelredlock.component.fixture.FlakyDatabase;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import java.util.List;
import org.apache.camel.health.HealthCheck;
import org.apache.camel.health.HealthCheckRegistry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What operators see of a failing route, and how resignWhenFailing moves it. */
@Tag("slow")
final class FailingLeaderIT extends WatchedMembers {

    @BeforeEach
    void resignWhenFailing() {
        a.service.setResignWhenFailing(2_000);
        b.service.setResignWhenFailing(2_000);
    }

    @Test
    void withoutTheOptionAFailingRouteIsOnlyShown() throws Exception {
        a.service.setResignWhenFailing(0);
        startBothAndFail();

        await().until(() -> gauge("failing") == 1);
        HealthCheck.Result health = HealthCheckRegistry.get(a.context)
                .getCheck("redlock")
                .orElseThrow()
                .call();
        assertThat(health.getState()).isEqualTo(HealthCheck.State.UP);
        assertThat(List.of(health.getDetails(), admin.overview()))
                .allSatisfy(shown -> assertThat(shown.toString())
                        .contains("idleRoutes=[]", "failingRoutes=[{route=work, since=20", "Connection refused")
                        .doesNotContain(FlakyDatabase.SECRET));
        assertThat(gauge("idle")).isZero();
        databaseOfA.heal();
        await().until(() -> gauge("failing") == 0);
        assertThat(losses).isEmpty();
    }

    @Test
    void aPreferredMemberHandsOverToItsStandby() throws Exception {
        theRouteMovesToASoundMember(Setup.BALANCED);

        assertThat(meters.get("redlock.balance.moves").functionCounter().count())
                .isZero();
    }

    @Tag("scenario")
    @ParameterizedTest
    @EnumSource(names = {"MASTER", "POLICY"})
    void theRouteMovesToASoundMember(Setup setup) throws Exception {
        use(setup);
        startBothAndFail();

        awaitEntry("b");

        await().until(() -> !losses.isEmpty());
        assertThat(losses.get(0))
                .contains("route work", "Connection refused", "resignWhenFailing")
                .doesNotContain(FlakyDatabase.SECRET);
        assertThat(resignations("failing")).isOne();
        assertThat(viewOfA().isLastResort()).isTrue();
        admin.enable("orders");
        assertThat(viewOfA().isLastResort()).isFalse();
    }

    @Tag("scenario")
    @Test
    void aPreferredMemberGetsItsRouteBackAfterItsSpell() throws Exception {
        use(Setup.BALANCED);
        startBothAndFail();
        awaitEntry("b");
        journal.clear();

        databaseOfA.heal();

        awaitEntry("a");
        assertThat(viewOfA().isLastResort()).isFalse();
    }

    @Tag("scenario")
    @ParameterizedTest
    @EnumSource
    void ifAllFailALastResortLeadsAndWorksAtTheRepair(Setup setup) throws Exception {
        use(setup);
        databaseOfB.refuse();
        startBothAndFail();
        await().until(() -> resignations("failing") == 1);
        journal.clear();

        TestMember.awaitLeader(a.peek("orders"));

        assertThat(viewOfA().isLastResort()).isTrue();
        assertThat(Internals.mbeanOf(b.peek("orders")).getLastLoss()).contains("resignWhenFailing");
        databaseOfA.heal();
        awaitEntry("a");
    }

    @Tag("scenario")
    @ParameterizedTest
    @EnumSource(names = {"MASTER", "POLICY"})
    void aConsumerThatDoesNotStartMovesOnlyWhenAnotherMemberIsThere(Setup setup) throws Exception {
        use(setup);
        a.context.addComponent("broken", new BrokenComponent());
        a.route(TestRoutes.of(r -> from(r, "work", "broken:in").process(journal.step("a"))))
                .start();
        await().until(() -> gauge("failing") == 1);
        assertKeepsLease(5);

        startPolling(b);

        awaitEntry("b");
    }

    @Tag("scenario")
    @Test
    void aSlowDrainIsCalledOffAndFailsNoExchange() throws Exception {
        a.context.getShutdownStrategy().setTimeout(1);
        a.route(TestRoutes.of(r -> from(r, "slow", "timer:slow?delay=0&repeatCount=1")
                .process(journal.workUntil(workMayEnd, "slow"))
                .process(journal.step("next step"))));
        startBothAndFail();
        awaitEntry("slow begins");

        await().until(() -> !a.consumes("slow"));
        await().until(() -> a.consumes("slow"));
        assertThat(losses).isEmpty();
        assertThat(resignations("failing")).isZero();
        workMayEnd.countDown();

        awaitEntry("b");
        assertThat(journal.entries()).containsSubsequence("slow ends", "next step", "b");
    }

    @Test
    void aBadLimitIsRefusedByName() {
        for (long limit : List.of(-1L, 30L)) {
            assertThatThrownBy(() -> a.service.setResignWhenFailing(limit))
                    .hasMessageContaining("resignWhenFailing " + limit);
            assertThatThrownBy(() -> stuckAfter(limit)).hasMessageContaining("resignWhenStuck " + limit);
        }
    }

    private void startBothAndFail() throws Exception {
        startPolling(a);
        awaitEntry("a");
        startPolling(b);
        databaseOfA.refuse();
    }

    private double gauge(String routes) {
        return meters.get("redlock.leader." + routes + ".routes").gauge().value();
    }
}
