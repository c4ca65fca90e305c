// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.TestRoutes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** An operator frees a namespace whose work hangs. Camel's shutdown timeout is longer than these tests wait. */
@Tag("slow")
final class AbandonIT extends WatchedMembers {

    private static final String TIMER = "timer:work?delay=0&period=50";

    @Test
    void endsTheDrainOfAResignation() throws Exception {
        startHanging();
        startPolling(b);
        assertThat(admin.resign("orders")).contains("abandon");
        assertThat(admin.resign("orders")).contains("already draining", "abandon");

        assertThat(admin.abandon("orders")).contains("may still run beside the next leader");

        awaitEntry("b");
        assertThatThrownBy(() -> admin.abandon("orders"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("does not lead");
        assertThat(resignations("abandoned")).isOne();
    }

    @Tag("scenario")
    @ParameterizedTest
    @EnumSource
    void theMemberIsALastResortWhileItsWorkRuns(Setup setup) throws Exception {
        use(setup);
        startHanging();
        startPolling(b);

        viewOfA().abandon();

        await().during(Duration.ofSeconds(1))
                .until(() -> !b.peek("orders").getLocalMember().isLeader());
        awaitEntry("b");
        await().during(Duration.ofSeconds(4)).until(viewOfA()::isLastResort);
        assertThat(losses).containsExactly("given up, because an operator abandoned the namespace");
        workMayEnd.countDown();
        await().until(() -> !viewOfA().isLastResort());
        b.close();
        journal.clear();
        awaitEntry("a hangs");
    }

    @Tag("camel-contract")
    @Test
    void closesTheRoutesThatAPolicyWouldStopOnlyAfterTheHungOne() throws Exception {
        use(Setup.POLICY);
        // Both routes hang, because the policy stops them in no fixed order. Their timers do not wait for an exchange.
        for (String id : List.of("one", "two")) {
            AtomicBoolean isFirst = new AtomicBoolean(true);
            a.route(TestRoutes.of(r -> from(r, id, "timer:" + id + "?delay=0&period=50")
                    .process(journal.step("a"))
                    .threads(2)
                    .process(exchange -> {
                        if (isFirst.getAndSet(false)) {
                            hang(id);
                        }
                    })));
        }
        a.start();
        awaitEntry("one hangs");
        awaitEntry("two hangs");
        startPolling(b);
        admin.resign("orders");

        admin.abandon("orders");

        await().until(() -> journal.count("b") > 2);
        assertThat(journal.entries().lastIndexOf("a"))
                .isLessThan(journal.entries().indexOf("b"));
    }

    @Tag("scenario")
    @Test
    void waitsForNoListenerAndKeepsANamespaceDisabled() throws Exception {
        startPolling(a);
        awaitEntry("a");
        a.peek("orders").addEventListener((CamelClusterEventListener.Leadership) (view, leader) -> {
            if (!view.getLocalMember().isLeader()) {
                hang("listener");
            }
        });
        startPolling(b);
        admin.disable("orders");
        awaitEntry("listener hangs");

        admin.abandon("orders");

        awaitEntry("b");
        assertThat(viewOfA().getRole()).isEqualTo("disabled");
    }

    /** Spring's container does not stop while its listener runs. */
    @Tag("scenario")
    @ParameterizedTest
    @CsvSource({"MASTER, 0", "POLICY, 0", "MASTER, 1000", "POLICY, 1000"})
    void waitsForNoConsumer(Setup setup, long resignWhenStuck) throws Exception {
        use(setup);
        JmsBroker broker = new JmsBroker();
        broker.start();
        try {
            a.context.getShutdownStrategy().setTimeout(1);
            a.context.addComponent("jms", broker.component());
            a.route(TestRoutes.of(r -> from(r, "work", "jms:orders", stuckAfter(resignWhenStuck))
                            .process(exchange -> hang("a"))))
                    .start();
            a.context.createProducerTemplate().sendBody("jms:orders", "7");
            awaitEntry("a hangs");
            startPolling(b);

            if (resignWhenStuck == 0) {
                admin.abandon("orders");
            }

            awaitEntry("b");
            assertThat(viewOfA().isLastResort()).isTrue();
        } finally {
            stopMembers();
            broker.stop();
        }
    }

    private void startHanging() throws Exception {
        a.route(TestRoutes.of(r -> from(r, "work", TIMER).process(exchange -> hang("a"))))
                .start();
        awaitEntry("a hangs");
    }
}
