// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Takeover;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** A service calls routes from within a transaction that Camel knows nothing of. */
@Tag("camel-contract")
class CallersTransactionIT extends OneLockContext {

    private final String a = "a-" + UUID.randomUUID();
    private final String b = "b-" + UUID.randomUUID();
    private final DataSourceTransactionManager manager =
            new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));

    @BeforeEach
    void start() throws Exception {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("${body}");
        RedlockPolicy early = new RedlockPolicy();
        early.setResource("${body}");
        early.setHoldUntilCommit(false);
        startRoutes(r -> {
            r.from("direct:step").toD("redlock:${body}").to("direct:work");
            r.from("direct:policy").policy(policy).to("direct:work");
            r.from("direct:release").to("direct:step").toD("redlock:${header.CamelRedlockResource}?operation=release");
            r.from("direct:enrich").enrich("direct:step");
            r.from("direct:early-step")
                    .toD("redlock:${body}?holdUntilCommit=false")
                    .to("direct:work");
            r.from("direct:early-policy").policy(early).to("direct:work");
            r.from("direct:permit").toD("redlock:${body}?permits=2").to("direct:work");
            r.from("direct:part").multicast().to("direct:step");
            r.from("direct:parallel").multicast().parallelProcessing().to("direct:step");
            r.from("direct:request").to("seda:request");
            r.from("seda:request").to("direct:step");
            r.from("seda:remote").toD("redlock:${body}?timeout=500ms");
            r.from("direct:long").toD("redlock:${body}?maxHold=1h").to("direct:work");
            r.from("direct:key")
                    .idempotentConsumer(r.body(), new RedlockIdempotentRepository("orders"))
                    .to("direct:work");
            r.from("direct:work")
                    .process(exchange -> exchange.getMessage()
                            .setBody(new Work(
                                    Thread.currentThread(),
                                    exchange.getProperty(RedlockConstants.LEASE, Lease.class))));
        });
    }

    private record Work(Thread thread, Lease lease) {}

    @ParameterizedTest
    @ValueSource(strings = {"step", "policy", "release", "enrich", "part", "long"})
    void aLockLastsUntilTheTransactionEndsAndLaterCallsReenterIt(String route) {
        for (boolean rollBack : List.of(false, true)) {
            new TransactionTemplate(manager).executeWithoutResult(transaction -> {
                Work first = call(route, a);
                assertThat(first.thread()).isSameAs(Thread.currentThread());
                call(route, b);
                assertThat(List.of(call(route, a), call("part", a), call("step", a), call("long", a)))
                        .containsOnly(first);
                assertThat(first.lease().isValid()).isTrue();
                if (rollBack) {
                    transaction.setRollbackOnly();
                }
            });
            locks.awaitFree(a);
            locks.awaitFree(b);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"early-step", "early-policy", "permit"})
    void permitsAndTheOptionEndEarlyButKeepTheThread(String route) {
        inTransaction(() -> {
            Work work = call(route, a);

            assertThat(work.thread()).isSameAs(Thread.currentThread());
            assertThat(work.lease().isValid()).isFalse();
        });
    }

    @Test
    void aNewInnerTransactionEndsOnlyItsOwnLocks() {
        inTransaction(() -> {
            Work outer = call("step", a);

            Work inner = with(TransactionDefinition.PROPAGATION_REQUIRES_NEW).execute(transaction -> {
                assertThat(call("step", a)).isEqualTo(outer);
                return call("step", b);
            });

            assertThat(inner.lease().isValid()).isFalse();
            assertThat(outer.lease().isValid()).isTrue();
        });
        locks.awaitFree(a);
    }

    @Test
    void aRollbackToASavepointFreesOnlyTheLaterKeys() {
        inTransaction(() -> {
            call("key", a);
            with(TransactionDefinition.PROPAGATION_NESTED).executeWithoutResult(transaction -> {
                call("key", b);
                transaction.setRollbackOnly();
            });
        });

        assertThat(locks.template().requestBody("direct:key", a)).isEqualTo(a);
        assertThat(locks.template().requestBody("direct:key", b)).isInstanceOf(Work.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"parallel", "request", "permit"})
    void aCallThatCannotReenterAKeptLockIsRefused(String route) {
        inTransaction(() -> {
            Work first = call("step", a);

            assertThatThrownBy(() -> call(route, a))
                    .rootCause()
                    .hasMessageContaining("a transaction keeps [" + a + "]");
            assertThat(first.lease().isValid()).isTrue();
        });
        locks.awaitFree(a);
    }

    @Test
    void aWaitThatCannotBeSeenEndsWithTheWayRound() {
        inTransaction(() -> {
            call("step", a);

            assertThat(locks.template()
                            .request(
                                    "seda:remote",
                                    exchange -> exchange.getMessage().setBody(a))
                            .getException())
                    .hasMessageContaining("set holdUntilCommit=false");
        });
    }

    @Test
    @Tag("slow")
    void aTakeoverWaitForAFreeLockReleasesNoKeptLock() throws Exception {
        try (RedisNodes redis = RedisNodes.start(1);
                LockContext strict = new LockContext(redis).withShortTtl()) {
            strict.component().getConfiguration().setTakeover(Takeover.STRICT);
            strict.start(TestRoutes.of(r -> r.from("direct:in").toD("redlock:${body}")));

            inTransaction(() -> {
                List.of(a, b).forEach(name -> strict.template().sendBody("direct:in", name));

                assertThat(List.of(a, b)).allMatch(strict::isHeld);
            });
        }
    }

    private Work call(String route, String name) {
        return (Work) locks.template().requestBody("direct:" + route, name);
    }

    private void inTransaction(Runnable service) {
        new TransactionTemplate(manager).executeWithoutResult(transaction -> service.run());
    }

    private TransactionTemplate with(int propagation) {
        TransactionTemplate template = new TransactionTemplate(manager);
        template.setPropagationBehavior(propagation);
        return template;
    }
}
