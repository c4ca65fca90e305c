// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.Internals;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.apache.camel.CamelContext;
import org.apache.camel.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.Route;
import org.apache.camel.Service;
import org.apache.camel.component.master.MasterConsumer;
import org.apache.camel.component.timer.TimerConsumer;
import org.apache.camel.component.timer.TimerEndpoint;
import org.apache.camel.health.HealthCheck;
import org.apache.camel.health.HealthCheckRegistry;
import org.apache.camel.support.LifecycleStrategySupport;
import org.apache.camel.support.LoggingExceptionHandler;
import org.apache.camel.util.function.ThrowingConsumer;
import org.apache.camel.util.function.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A leader starts a {@code master:} consumer again that has failed to start, but only within its term. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class FailedConsumerIT {

    private final RedisNodes nodes = RedisNodes.start(1);
    private final TestMember a = TestMember.of(nodes, "a");
    private final Journal journal = new Journal();
    private final JmsBroker broker = new JmsBroker();
    private final CountDownLatch startMayEnd = new CountDownLatch(1);

    @AfterEach
    void stop() {
        startMayEnd.countDown();
        a.close();
        nodes.close();
    }

    @Test
    @Tag("camel-contract")
    void aSupervisedRouteIsNamedUntilItsBrokerIsUp() throws Exception {
        MeterRegistry meters = new SimpleMeterRegistry();
        a.context.getRegistry().bind("meters", meters);
        a.context.getRouteController().supervising();
        a.context.addComponent("jms", broker.component());
        start("jms:orders?testConnectionOnStartup=true");
        await().until(() -> journal.has("fails"));
        HealthCheck health =
                HealthCheckRegistry.get(a.context).getCheck("redlock").orElseThrow();
        Gauge idle = meters.get("redlock.leader.idle.routes")
                .tag("namespace", "orders")
                .gauge();
        assertThat(health.call().getMessage()).hasValue("this member leads, but these routes do not work: [work]");
        assertThat(idle.value()).isOne();

        broker.start();
        try {
            a.context.createProducerTemplate().sendBody("jms:orders", "order");

            await().until(() -> journal.has("works with the lease") && idle.value() == 0);
            assertThat(health.call().getMessage()).isEmpty();
            assertThat(Internals.electionOf(a.peek("orders")).report().transitions())
                    .isOne();
        } finally {
            a.close();
            broker.stop();
        }
    }

    @Test
    @Tag("camel-contract")
    void aConsumerThatCouldNotBeCreatedIsRetriedUnseenByOtherListeners() throws Exception {
        start(timer("create", () -> {}));
        await().until(() -> journal.has("create"));
        a.peek("orders").addEventListener(journal.leadership());

        await().until(() -> journal.has("works with the lease"));
        assertThat(journal.count("leads")).isOne();
    }

    @Test
    void aDrainWaitsForASlowRetry() throws Exception {
        startSlowRetry();

        a.peek("orders").setDisabled(true);

        await().during(Duration.ofSeconds(3))
                .until(() -> a.peek("orders").fencingToken().isPresent());
        startMayEnd.countDown();
        await().until(() -> a.peek("orders").fencingToken().isEmpty());
        assertThat(journal.count("stop")).isGreaterThanOrEqualTo(2);
        assertThat(journal.has("works without the lease")).isFalse();
    }

    @Test
    void aRetryThatOutlastsTheLeaseIsStopped() throws Exception {
        a.withShortTtl();
        startSlowRetry();

        nodes.forEach(RedisNode::kill);
        await().until(() -> a.peek("orders").fencingToken().isEmpty());
        startMayEnd.countDown();

        await().until(() -> journal.count("stop") >= 2 && !a.consumes("work"));
    }

    @Test
    void aMemberThatHasGivenUpDoesNotRetry() throws Exception {
        start(timer("start", () -> {}));
        await().until(() -> journal.has("start"));

        a.peek("orders").setDisabled(true);

        await().during(Duration.ofSeconds(7)).until(() -> journal.count("start") == 1);
    }

    private void startSlowRetry() throws Exception {
        start(timer("start", startMayEnd::await));
        await().until(() -> journal.count("start") == 2);
    }

    private void start(String uri) throws Exception {
        a.route(TestRoutes.of(r -> r.from("master:orders:" + uri)
                .routeId("work")
                .process(exchange -> journal.write(
                        a.peek("orders").fencingToken().isPresent()
                                ? "works with the lease"
                                : "works without the lease"))));
        a.context.addLifecycleStrategy(new LifecycleStrategySupport() {
            @Override
            public void onServiceAdd(CamelContext context, Service service, Route route) {
                if (service instanceof MasterConsumer master) {
                    master.setExceptionHandler(new LoggingExceptionHandler(context, getClass()) {
                        @Override
                        public void handleException(String message, Throwable failure) {
                            journal.write("fails");
                        }
                    });
                }
            }
        });
        a.start();
    }

    /** A timer that fails the first time in the given step, and later runs the action there. */
    private String timer(String failing, ThrowingRunnable<Exception> later) throws Exception {
        ThrowingConsumer<String, Exception> steps = step -> {
            journal.write(step);
            if (step.equals(failing)) {
                if (journal.count(step) == 1) {
                    throw new IllegalStateException("the source is down");
                }
                later.run();
            }
        };
        String uri = "timer://flaky";
        a.context.addEndpoint(uri, new TimerEndpoint(uri, a.context.getComponent("timer"), "flaky") {
            @Override
            public Consumer createConsumer(Processor processor) throws Exception {
                steps.accept("create");
                return new TimerConsumer(this, processor) {
                    @Override
                    protected void doStart() throws Exception {
                        steps.accept("start");
                        super.doStart();
                    }

                    @Override
                    protected void doStop() throws Exception {
                        steps.accept("stop");
                        super.doStop();
                    }
                };
            }
        });
        return uri;
    }
}
