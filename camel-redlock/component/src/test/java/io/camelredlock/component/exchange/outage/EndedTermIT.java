// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.testkit.RedisNodes;
import jakarta.jms.ConnectionFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.builder.Builder;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jms.connection.JmsTransactionManager;

/**
 * What becomes of an exchange that outlasts its leadership. camel-master lets the exchanges of a JMS consumer run on.
 */
@Tag("slow")
@Tag("camel-contract")
@Execution(ExecutionMode.CONCURRENT)
class EndedTermIT {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private final RedisNodes nodes = RedisNodes.start(1);
    private final TestMember member = TestMember.of(nodes, "a").withShortTtl();
    private final Journal journal = new Journal();
    private final AtomicBoolean ended = new AtomicBoolean();

    @AfterEach
    void stop() {
        member.close();
        nodes.close();
    }

    @Test
    void theNextStepWaitsForTheNextTermAndTheHandlersRun() throws Exception {
        run(
                "jms:cleared?transacted=true",
                route -> route.routePolicy(new RedlockLeadershipPolicy())
                        .onException(LeadershipLostException.class)
                        .to("direct:handler")
                        .end()
                        .removeProperties("*")
                        .process(this::endFirstTerm)
                        .process(journal.step("last")));

        awaitSteps("first", "handler", "first", "last");
    }

    @Test
    void onCompletionRunsAfterTheTerm() throws Exception {
        run(
                "jms:completed?transacted=true",
                route -> route.onCompletion()
                        .onFailureOnly()
                        .to("direct:handler")
                        .end()
                        .process(this::endFirstTerm)
                        .process(journal.step("last")));

        awaitSteps("first", "handler", "first", "last");
    }

    @Test
    void allStepsOfAHandlerRunAfterALostLockToo() throws Exception {
        member.addService()
                .route(TestRoutes.of(r -> {
                    r.onException(LeaseLostException.class)
                            .process(journal.step("one"))
                            .process(journal.step("two"));
                    r.from("direct:in")
                            .to("redlock:a")
                            .process(exchange -> {
                                nodes.get(0).freeze();
                                await().until(() -> !exchange.getProperty(RedlockConstants.LEASE, Lease.class)
                                        .isValid());
                                nodes.get(0).thaw();
                            })
                            .process(journal.step("last"));
                }))
                .start();

        Exchange failed = member.context.createProducerTemplate().send("direct:in", exchange -> {});

        assertThat(failed.getException()).isInstanceOf(LeaseLostException.class);
        awaitSteps("one", "two");
    }

    @Test
    void aStrategyCannotHideARefusedPart() throws Exception {
        run(
                "jms:parts?transacted=true",
                route -> route.split(Builder.body(), (kept, part) -> kept == null ? part : kept)
                        .process(this::endFirstTerm));

        awaitSteps("first", "first", "first");
    }

    @Test
    void aPartOfAPartWaitsForTheNextTerm() throws Exception {
        run(
                "jms:nested?transacted=true",
                route -> route.split(Builder.constant("one"))
                        .split(Builder.body())
                        .process(this::endFirstTerm)
                        .process(journal.step("last")));

        awaitSteps("first", "first", "last");
    }

    @Test
    void aPartWithoutPropertiesWaitsForTheNextTerm() throws Exception {
        run(
                "jms:bare?transacted=true",
                route -> route.split(Builder.constant("one"))
                        .removeProperties("*")
                        .process(this::endFirstTerm)
                        .process(journal.step("last")));

        awaitSteps("first", "first", "last");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tapped", "aggregated"})
    void aCopyThatNoSourceDeliversAgainIsFinished(String copy) throws Exception {
        member.route(TestRoutes.of(r -> {
            r.from("direct:tapped").wireTap("direct:copy");
            r.from("direct:aggregated")
                    .aggregate(r.constant("all"), (kept, next) -> next)
                    .completionSize(1)
                    .to("direct:copy");
            r.from("direct:copy")
                    .removeProperties("*")
                    .split(r.constant("one"))
                    .process(this::endFirstTerm)
                    .process(journal.step("last"));
        }));
        run(
                "jms:" + copy + "?transacted=true",
                route -> route.to("direct:" + copy).process(original -> await().until(() -> journal.has("last"))));

        await().untilAsserted(() -> assertThat(journal.entries()).startsWith("first", "last"));
    }

    @Test
    void theTransactionManagerOfTheBrokerLeavesTheMessageToTheNextTerm() throws Exception {
        ConnectionFactory connections = BROKER.component().getConnectionFactory();
        member.context.getRegistry().bind("connections", connections);
        member.context.getRegistry().bind("broker", new JmsTransactionManager(connections));
        run(
                "jms:managed?connectionFactory=#connections&transactionManager=#broker",
                route -> route.process(this::endFirstTerm).process(journal.step("last")));

        awaitSteps("first", "first", "last");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jms:acknowledged", "jms:database?transactionManager=#database"})
    void aMessageThatWouldNotComeAgainIsFinished(String queue) throws Exception {
        member.context
                .getRegistry()
                .bind("database", new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
        run(queue, route -> route.process(this::endFirstTerm).process(journal.step("last")));

        awaitSteps("first", "last");
    }

    @Test
    void theEndOfTheTermEndsTheWaitForALock() throws Exception {
        run(
                "jms:held?transacted=true",
                route -> route.onException(LeadershipLostException.class)
                        .process(failed -> nodes.get(0).thaw())
                        .to("direct:handler")
                        .end()
                        .process(exchange -> {
                            if (!ended.getAndSet(true)) {
                                nodes.get(0).freeze();
                            }
                        })
                        .to("redlock:a")
                        .process(journal.step("last")));

        awaitSteps("handler", "last");
    }

    private void endFirstTerm(Exchange exchange) {
        journal.write("first");
        if (!ended.getAndSet(true)) {
            nodes.get(0).freeze();
            await().until(() -> member.peek("n").fencingToken().isEmpty());
            nodes.get(0).thaw();
        }
    }

    private void run(String queue, Consumer<RouteDefinition> steps) throws Exception {
        member.context.addComponent("jms", BROKER.component());
        member.addService()
                .route(TestRoutes.of(r -> {
                    steps.accept(r.from("master:n:" + queue));
                    // The broker may deliver once more before the consumer stops.
                    r.from("direct:handler")
                            .filter(again -> !journal.has("handler"))
                            .process(journal.step("handler"));
                }))
                .start();
        member.context.createProducerTemplate().sendBody(queue, "1,2");
    }

    private void awaitSteps(String... steps) {
        await().untilAsserted(() -> assertThat(journal.entries()).containsExactly(steps));
    }
}
