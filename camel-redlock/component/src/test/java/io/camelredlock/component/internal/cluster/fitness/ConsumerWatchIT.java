// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.component.Internals;
import io.camelredlock.component.ManagedRedlockView;
import io.camelredlock.component.fixture.BrokenComponent;
import io.camelredlock.component.fixture.CamelRelease;
import io.camelredlock.component.fixture.FlakyDatabase;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.admin.monitor.FailingRoute;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.apache.camel.Processor;
import org.apache.camel.Route;
import org.apache.camel.health.HealthCheck;
import org.apache.camel.health.HealthCheckResultBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.impl.health.AbstractHealthCheck;
import org.apache.camel.support.DefaultConsumer;
import org.apache.camel.support.ScheduledPollConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Pins the signs of failure that Camel's consumers give. The tests run each poll themselves, and each look takes a
 * second.
 */
@Tag("camel-contract")
@Tag("slow")
@SuppressWarnings("NullAway.Init") // each test starts a route of its own
final class ConsumerWatchIT {

    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final String SQL = "sql:select 1?dataSource=#db&initialDelay=3600000";

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private TestMember member;
    private FlakyDatabase database;
    private ConsumerWatch watch;
    private Route route;
    private volatile Processor step = exchange -> {};
    private long now;

    @BeforeEach
    void createMember(RedisNodes nodes) {
        member = TestMember.of(nodes, "a");
        database = FlakyDatabase.of(member.context);
    }

    @AfterEach
    void stopMember() {
        member.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "&bridgeErrorHandler=true"})
    void aFailureLastsFromTheFirstFailedPollToTheLatest(String options) throws Exception {
        start(SQL + options);
        assertThat(look()).as("before the first poll").isEmpty();
        database.refuse();

        assertThat(poll())
                .contains("its last poll failed", "Connection refused")
                .doesNotContain(FlakyDatabase.SECRET);
        assertThat(look()).isNotEmpty();
        assertThat(watch.failedNanos()).isZero();
        poll();
        assertThat(watch.failedNanos()).isEqualTo(2 * SECOND);

        database.heal();
        step = exchange -> exchange.getContext().setVariable("duringGoodPoll", look());
        assertThat(poll()).isEmpty();
        assertThat(member.context.getVariable("duringGoodPoll")).isEqualTo("");
    }

    @Test
    void aBackOffDoesNotEndAFailure() throws Exception {
        start(SQL + "&backoffMultiplier=2&backoffErrorThreshold=1");
        List<String> duringPolls = new ArrayList<>();
        database.suffer(() -> {
            duringPolls.add(look());
            throw new SQLException("refused");
        });

        assertThat(List.of(poll(), poll(), poll(), poll(), poll())).doesNotContain("");
        assertThat(duringPolls.subList(1, duringPolls.size())).isNotEmpty().doesNotContain("");
    }

    @Test
    void aPollThatThrowsBecauseItsExchangeFailedDoesNotCount() throws Exception {
        start(SQL + "&transacted=true");
        step = exchange -> {
            throw new IllegalArgumentException("bad input");
        };

        assertThat(List.of(poll(), look(), poll())).containsOnly("");
        assertThat(poller().getErrorCounter()).isEqualTo(2);
    }

    @Test
    void aPollThatFailsOnRedisDoesNotCount() throws Exception {
        start(SQL);
        database.suffer(() -> {
            throw new SQLException(new QuorumUnreachableException("no quorum", List.of()));
        });

        assertThat(poll()).isEmpty();
        assertThat(poller().getErrorCounter()).isOne();
    }

    @Test
    void aSuspendedOrStoppedRouteDoesNotFail() throws Exception {
        start(SQL);
        database.refuse();
        assertThat(poll()).isNotEmpty();

        poller().suspend();
        assertThat(look()).isEmpty();
        member.context.getRouteController().stopRoute("work");
        assertThat(look()).isEmpty();
    }

    @Test
    void anErrorEndsThePolling() throws Exception {
        start(FlakyDatabase.POLL);
        database.suffer(() -> {
            throw new NoClassDefFoundError("a/Driver");
        });

        String problem = CamelRelease.HANDLES_ERRORS ? "its last poll failed" : "an Error has ended its polling";
        await().untilAsserted(() -> {
            assertThat(look()).contains(problem, "a/Driver");
            assertThat(watch.failedNanos()).isPositive();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"scheduler:work?initialDelay=0&delay=20", "timer:work?delay=0&period=20"})
    void aConsumerThatCamelHasStoppedForAnErrorCounts(String uri) throws Exception {
        assumeTrue(CamelRelease.HANDLES_ERRORS);
        step = exchange -> {
            throw new StackOverflowError("too deep");
        };

        start(uri);

        await().untilAsserted(() -> assertThat(look()).contains("Camel has stopped its consumer"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ftp", "sftp"})
    void aFailedLoginCountsAlthoughCamelCallsThePollGood(String scheme, RedisNodes nodes) throws Exception {
        try (FaultProxy server =
                FaultProxy.to(nodes.all().get(0).host(), nodes.all().get(0).port())) {
            server.refuse();
            start(scheme + "://shop@" + server.address()
                    + "/?password=test&initialDelay=3600000&maximumReconnectAttempts=0&reconnectDelay=1"
                    + (scheme.equals("sftp") ? "&useUserKnownHostsFile=false" : ""));

            assertThat(List.of(poll(), look())).containsOnly("it cannot connect or log in to its server");
            assertThat(watch.failedNanos()).isZero();
            poll();
            assertThat(watch.failedNanos()).isEqualTo(2 * SECOND);
        }
    }

    @Test
    void aJmsConsumerFailsWhileItReconnects() throws Exception {
        JmsBroker broker = new JmsBroker();
        member.context.addComponent("jms", broker.component());
        start("jms:orders?recoveryInterval=100&receiveTimeout=50");
        await().until(this::look, "it cannot connect to its JMS broker"::equals);

        broker.start();
        try {
            await().until(this::look, String::isEmpty);
            member.close();
        } finally {
            broker.stop();
        }
    }

    @Test
    void aHealthCheckCountsOnlyIfItSaysDown() throws Exception {
        start("direct:in");
        Queue<HealthCheck.State> states = new ArrayDeque<>(List.of(HealthCheck.State.UNKNOWN, HealthCheck.State.DOWN));
        ((DefaultConsumer) route.getConsumer()).setHealthCheck(new AbstractHealthCheck("source") {
            {
                setCamelContext(member.context);
            }

            @Override
            protected void doCall(HealthCheckResultBuilder builder, Map<String, Object> options) {
                builder.state(states.remove()).message("no broker");
            }
        });

        assertThat(look()).isEmpty();
        assertThat(look()).isEqualTo("the health check of its consumer is DOWN (no broker)");
        assertThat(look())
                .as("when the check throws, which Camel 4.24 reports as DOWN")
                .matches(CamelRelease.isAtLeast("4.24") ? ".*DOWN.*NoSuchElementException" : "");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aConsumerThatDoesNotStartFailsUntilItsRouteIsStopped(boolean master) throws Exception {
        member.context.addComponent("broken", new BrokenComponent());
        member.route(TestRoutes.of(r -> (master
                                ? r.from("master:orders:broken:in")
                                : r.from("broken:in").routePolicy(ClusteredRoutePolicy.forNamespace("orders")))
                        .routeId("work")
                        .process(step)))
                .start();
        ManagedRedlockView view = Internals.mbeanOf(member.leading("orders"));

        await().untilAsserted(() -> assertThat(view.getFailingRoutes().toString())
                .contains("its consumer does not start", "the broker is down"));
        member.context.getRouteController().stopRoute("work");
        await().until(view::getFailingRoutes, List::isEmpty);
    }

    /** The member stays a follower, so that its own watch does not take the events of the route. */
    private void start(String uri) throws Exception {
        member.start().view("orders").setDisabled(true);
        member.route(TestRoutes.of(r -> r.from(uri)
                .routeId("work")
                .routePolicy(ClusteredRoutePolicy.forNamespace("orders"))
                .process(exchange -> step.process(exchange))));
        member.context.getRouteController().startRoute("work");
        route = member.context.getRoute("work");
        watch = new ConsumerWatch(route, Duration.ofSeconds(1), now, Instant::now);
    }

    private ScheduledPollConsumer poller() {
        return (ScheduledPollConsumer) route.getConsumer();
    }

    private String poll() {
        poller().run();
        return look();
    }

    private String look() {
        now += SECOND;
        watch.look(now);
        return watch.failure().map(FailingRoute::error).orElse("");
    }
}
