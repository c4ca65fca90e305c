// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.Internals;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.FlakyDatabase;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** With resignWhenStuck, a leader gives up a route that is busy and finishes nothing. */
@Tag("slow")
final class StuckLeaderIT extends WatchedMembers {

    @BeforeEach
    void shortenTheShutdown() {
        a.context.getShutdownStrategy().setTimeout(1);
    }

    @Test
    void anotherMemberTakesOverFromAHungMasterRoute() throws Exception {
        anotherMemberTakesOver(Setup.MASTER);
    }

    @Tag("scenario")
    @ParameterizedTest
    @EnumSource(names = {"POLICY", "BALANCED"})
    void anotherMemberTakesOver(Setup setup) throws Exception {
        use(setup);
        startHanging(1_000);
        startPolling(b);

        awaitEntry("b");

        assertThat(losses).singleElement().asString().contains("route work is stuck", "resignWhenStuck");
        assertThat(resignations("stuck")).isOne();
        assertThat(viewOfA().isLastResort()).isTrue();
    }

    @Tag("scenario")
    @ParameterizedTest
    @CsvSource({"MASTER, false", "MASTER, true", "POLICY, false", "POLICY, true"})
    void aLoneMemberStartsAfreshAndIgnoresTheWorkOfItsEarlierTerm(Setup setup, boolean inPoll) throws Exception {
        use(setup);
        databaseOfA.suffer(() -> hangOnceIf(inPoll));
        a.route(TestRoutes.of(r -> from(r, "work", FlakyDatabase.POLL + "&repeatCount=1", stuckAfter(2_000))
                        .process(exchange -> hangOnceIf(!inPoll))
                        .process(journal.step("a"))))
                .start();

        awaitEntry("a");

        assertKeepsLease(4);
        assertThat(resignations("stuck")).isOne();
        assertThat(viewOfA().isLastResort()).isTrue();
    }

    @Tag("scenario")
    @Test
    void aRouteThatGetsStuckDuringADrainIsGivenUpToo() throws Exception {
        startHanging(3_000);
        admin.disable("orders");
        startPolling(b);

        awaitEntry("b");

        assertThat(resignations("stuck")).isOne();
    }

    @Tag("scenario")
    @Test
    void silenceBacklogsAndFailedExchangesAreNoFault() throws Exception {
        a.service.setResignWhenFailing(2_000);
        RedlockLeadershipPolicy policy = stuckAfter(2_000);
        a.route(TestRoutes.of(r -> {
                    from(r, "silent", "timer:silent" + ONCE, policy).process(journal.step("silent"));
                    from(r, "backlog", "sql:select x from system_range(1, 500)?dataSource=#db", policy)
                            .process(journal.step("backlog"))
                            .delay(100)
                            .syncDelayed();
                    from(r, "bad", FlakyDatabase.POLL + "&transacted=true", policy)
                            .throwException(new IllegalArgumentException("bad input"));
                }))
                .start();
        awaitEntry("backlog");
        startPolling(b);

        assertKeepsLease(6);

        assertThat(losses).isEmpty();
        assertThat(viewOfA().getFailingRoutes()).isEmpty();
    }

    @Tag("scenario")
    @Test
    void theTimeInWhichAnOutageHoldsAnExchangeBackDoesNotCount(RedisNodes nodes) throws Exception {
        try (FaultProxy link =
                FaultProxy.to(nodes.all().get(0).host(), nodes.all().get(0).port())) {
            link.refuse();
            // The locks have an engine of their own, so that the leadership outlasts their outage.
            RedlockComponent locks = new RedlockComponent();
            locks.getConfiguration().setNodes(link.address());
            locks.getConfiguration().setKeyPrefix("redlock:");
            a.context.addComponent("redlock", locks);
            locks.start();
            CamelEngine ofLocks = Internals.engineOf(locks);
            a.route(TestRoutes.of(r -> from(r, "work", FlakyDatabase.POLL + "&repeatCount=1", stuckAfter(2_000))
                            .to("redlock:order")))
                    .start();
            await().until(() -> ofLocks.counters().heldBack().get() > 0);

            assertKeepsLease(5);

            assertThat(losses).isEmpty();
            a.close();
        }
    }

    private void hangOnceIf(boolean isThePlace) {
        if (isThePlace && !journal.has("a hangs")) {
            hang("a");
        }
    }
}
