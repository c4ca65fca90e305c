// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock;

import static io.camelredlock.component.Internals.engineOf;
import static io.camelredlock.component.fixture.Users.NOTHING;
import static io.camelredlock.component.fixture.Users.ORIGIN;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.Users;
import io.camelredlock.component.internal.engine.CamelEngine;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.RedisNodes;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import org.apache.camel.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.Producer;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.micrometer.spi.InstrumentedThreadPoolFactory;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.impl.engine.MDCThreadFactoryListener;
import org.apache.camel.spi.ComponentCustomizer;
import org.apache.camel.support.DefaultConsumer;
import org.apache.camel.support.DefaultEndpoint;
import org.apache.camel.support.DefaultThreadPoolFactory;
import org.apache.camel.util.concurrent.CamelThreadFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;

/** Our threads inherit from the thread that first started Camel, and from no caller. */
@Tag("camel-contract")
final class ThreadOriginIT {

    private static final String LOCK = "redlock:orders?timeout=60s";

    private final RedisNodes nodes = RedisNodes.start(1);
    private final DefaultCamelContext camel = new DefaultCamelContext();
    private final Users users = new Users();

    @BeforeEach
    void configureTheComponentOnceItExists() {
        camel.getRegistry().bind("nodes", ComponentCustomizer.forType(RedlockComponent.class, component -> {
            component.getConfiguration().setNodes(nodes.addresses());
            component.getConfiguration().setKeyPrefix("redlock:");
        }));
    }

    @BeforeEach
    void disableJmx() {
        camel.disableJMX();
    }

    @AfterEach
    void stop() {
        camel.stop();
        nodes.close();
    }

    private RedlockComponent component() {
        return camel.getComponent("redlock", RedlockComponent.class);
    }

    /** The first caller of this route opens the engine. */
    private void addRouteWithDynamicLock(String options) throws Exception {
        RouteBuilder.addRoutes(
                camel,
                r -> r.from("direct:order")
                        .toD("redlock:order-${body}?" + options)
                        .process(users::answer));
    }

    private RedlockClusterService addService() throws Exception {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(nodes.addresses());
        service.setKeyPrefix("redlock:");
        camel.addService(service);
        return service;
    }

    private void restartInARequest() throws Exception {
        users.as("operator", () -> {
            camel.stop();
            configureTheComponentOnceItExists(); // the stop has emptied the registry
            camel.start();
        });
    }

    private void assertThatCallsSee(String expected) throws Exception {
        assertThat(users.call(camel, "direct:order")).containsExactly(expected);
    }

    /** Camel 4.14 creates the component of such a step while it starts the route. */
    @ParameterizedTest
    @ValueSource(strings = {"timeout=60s", "timeout=60s&permits=3"})
    void theCallerThatOpensTheEngineLeavesNoTrace(String options) throws Exception {
        addRouteWithDynamicLock(options);
        users.inProduction(camel::start);

        assertThatCallsSee(ORIGIN);
    }

    @Test
    void theCallerOfABlockOnTheEngineOfAClusterServiceLeavesNoTrace() throws Exception {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("orders");
        policy.setTimeout(PATIENCE.toMillis());
        addService();
        RouteBuilder.addRoutes(camel, r -> r.from("direct:order").policy(policy).process(users::answer));
        users.inProduction(camel::start);
        // With a service, a caller starts a route thread only if it wins a race against the answer of Redis.
        users.as("ann", () -> seenOn(routeThreadsOf(camel)));

        assertThatCallsSee(ORIGIN);
    }

    @Test
    void aRequestThatRestartsTheContextLeavesNoTrace() throws Exception {
        RouteBuilder.addRoutes(camel, r -> r.from("direct:order").to(LOCK).process(users::answer));
        users.inProduction(camel::start);
        restartInARequest();

        assertThatCallsSee(ORIGIN);
    }

    /** Without plugins, as on Camel 4.14, we meet this context only in the request. */
    @Test
    void aRequestThatCreatesTheComponentLeavesNoTrace() throws Exception {
        boolean loadsPlugins = getClass().getResource("/org/apache/camel/spi/ContextServicePlugin.class") != null;
        RouteBuilder.addRoutes(
                camel,
                r -> r.from("direct:order")
                        .recipientList(r.constant(LOCK))
                        .shareUnitOfWork()
                        .end()
                        .process(users::answer));
        users.inProduction(camel::start);
        assertThat(camel.hasComponent("redlock")).isNull();

        assertThatCallsSee(loadsPlugins ? ORIGIN : NOTHING);

        restartInARequest();
        assertThatCallsSee(loadsPlugins ? ORIGIN : NOTHING);
    }

    @Test
    void aPoolThatCamelWrapsHasTheSameThreads() throws Exception {
        camel.getExecutorServiceManager()
                .setThreadPoolFactory(new InstrumentedThreadPoolFactory(new SimpleMeterRegistry()));
        addRouteWithDynamicLock("timeout=60s");
        users.inProduction(camel::start);

        assertThatCallsSee(ORIGIN);
    }

    /** Shows what src-docs/reference/known-issues.md admits, and its advice. */
    @ParameterizedTest
    @ValueSource(strings = {"wrapped pool", "other threads", "listener"})
    void aPoolThatTheApplicationWrapsOrGivesOtherThreadsNeedsASynchronousStep(String change) throws Exception {
        if (change.equals("listener")) {
            camel.getExecutorServiceManager()
                    .addThreadFactoryListener(
                            (source, factory) -> task -> factory.newThread(new FutureTask<>(task, null)));
        } else {
            camel.getExecutorServiceManager().setThreadPoolFactory(new DefaultThreadPoolFactory() {
                @Override
                public ExecutorService newCachedThreadPool(ThreadFactory threads) {
                    return change.equals("wrapped pool")
                            ? Executors.unconfigurableExecutorService(super.newCachedThreadPool(threads))
                            : Executors.newCachedThreadPool();
                }
            });
        }
        addRouteWithDynamicLock("timeout=60s");
        RouteBuilder.addRoutes(
                camel,
                r -> r.from("direct:synchronous").to(LOCK + "&synchronous=true").setBody(any -> users.seen()));
        users.inProduction(camel::start);
        users.as("ann", () -> seenOn(routeThreadsOf(camel)));

        assertThat(users.call(camel, "direct:order")).contains("ann in no stage");
        assertThat(users.call(camel, "direct:synchronous")).hasSize(20).allMatch(seen -> seen.startsWith("user-"));
    }

    @Test
    void aValueThatIsSetAfterTheStartNeedsASynchronousStep() throws Exception {
        addRouteWithDynamicLock("timeout=60s");
        RouteBuilder.addRoutes(
                camel,
                r -> r.from("direct:synchronous")
                        .toD("redlock:order-${body}?timeout=60s&synchronous=true")
                        .setBody(any -> users.seen()));

        users.as("nobody", () -> {
            camel.start();
            users.enterProduction();

            assertThatCallsSee(NOTHING);
            assertThat(users.call(camel, "direct:synchronous"))
                    .hasSize(20)
                    .allMatch(seen -> seen.matches("user-\\d+ in production"));
        });
    }

    @Test
    void everyPoolOfTheEngineHasTheOrigin() throws Exception {
        component();
        users.inProduction(camel::start);

        users.as("ann", () -> {
            CamelEngine engine = engineOf(component());
            List<Executor> pools = List.of(
                    engine.routes(),
                    engine.listeners(),
                    engine.events(),
                    engine.timers(),
                    engine::probe,
                    engine::watch);

            assertThat(pools).map(this::seenOn).containsOnly(ORIGIN);
        });
    }

    @Test
    void theListenerOfALeaseHasTheOrigin() throws Exception {
        CompletableFuture<String> seen = new CompletableFuture<>();
        component();
        users.inProduction(camel::start);

        users.as("ann", () -> {
            Redlock engine = component().redlock();
            Lease lease =
                    engine.acquire(engine.request("orders").timeout(PATIENCE)).orElseThrow();
            lease.addListener((lost, loss) -> seen.complete(users.seen()));
            nodes.get(0).command("SET", "redlock:orders", "stranger");
            assertThat(lease.extendAsync(Duration.ofSeconds(3))).failsWithin(PATIENCE);
        });

        assertThat(seen).succeedsWithin(PATIENCE).isEqualTo(ORIGIN);
    }

    private String seenOn(Executor pool) {
        CompletableFuture<String> seen = CompletableFuture.supplyAsync(users::seen, pool);
        return assertThat(seen).succeedsWithin(PATIENCE).actual().toString();
    }

    @Test
    void anEngineThatOpensBeforeTheStartInheritsFromTheThreadThatSetsCamelUp() throws Exception {
        users.inProduction(() -> {
            DefaultCamelContext early = newContextWithComponent();
            try (early) {
                assertThat(seenOn(routeThreadsOf(early))).isEqualTo(ORIGIN);
            }
        });
    }

    @Test
    void anEngineInheritsNothingFromARequestThatComesBeforeTheStart() throws Exception {
        try (DefaultCamelContext early = newContextWithComponent()) {
            users.as("ann", () -> assertThat(seenOn(routeThreadsOf(early))).isEqualTo(NOTHING));
        }
    }

    private DefaultCamelContext newContextWithComponent() {
        DefaultCamelContext early = new DefaultCamelContext();
        early.disableJMX();
        RedlockComponent component = early.getComponent("redlock", RedlockComponent.class);
        component.getConfiguration().setNodes(nodes.addresses());
        component.getConfiguration().setKeyPrefix("redlock:");
        component.start();
        return early;
    }

    private static Executor routeThreadsOf(DefaultCamelContext context) {
        return engineOf(context.getComponent("redlock", RedlockComponent.class)).routes();
    }

    /** A consumer passes on to its own threads what it sees when it starts. */
    @Test
    void aMasterConsumerThatRequestsStartAndStopSeesNeither() throws Exception {
        CompletableFuture<String> atStart = new CompletableFuture<>();
        CompletableFuture<String> atStop = new CompletableFuture<>();
        addService();
        camel.addEndpoint("watched://feed", new WatchedEndpoint(atStart, atStop));
        users.inProduction(camel::start);

        users.as(
                "ann",
                () -> RouteBuilder.addRoutes(
                        camel,
                        r -> r.from("master:orders:watched://feed")
                                .routePolicy(TestRoutes.stopConsumerFirst())
                                .log("${body}")));
        assertThat(atStart).succeedsWithin(PATIENCE).isEqualTo(ORIGIN);

        users.as("bob", camel::stop);
        assertThat(atStop).succeedsWithin(PATIENCE).isEqualTo(ORIGIN);
    }

    /** A plugin that adds its route to a running context needs its own classes after the lock. */
    @Test
    void theContextClassLoaderIsStillThatOfTheCaller() throws Exception {
        try (URLClassLoader ofPlugin = newLoader()) {
            users.inProduction(camel::start);

            ClassLoader seen = Users.onNewThread(() -> {
                Thread.currentThread().setContextClassLoader(ofPlugin);
                return CompletableFuture.supplyAsync(
                                () -> Thread.currentThread().getContextClassLoader(), routeThreadsOf(camel))
                        .join();
            });

            assertThat(seen).isSameAs(ofPlugin);
        }
    }

    @Test
    void aPoolFactoryMayReadTheNameOfCamelsThreadFactory() throws Exception {
        camel.getExecutorServiceManager().setThreadPoolFactory(new DefaultThreadPoolFactory() {
            @Override
            public ExecutorService newCachedThreadPool(ThreadFactory threads) {
                assertThat(threads).isInstanceOf(CamelThreadFactory.class);
                return super.newCachedThreadPool(threads);
            }
        });
        addRouteWithDynamicLock("timeout=60s");
        users.inProduction(camel::start);

        assertThatCallsSee(ORIGIN);
    }

    @Test
    void aListenerOfTheApplicationHasTheLastWordOnAThread() throws Exception {
        try (URLClassLoader ofApplication = newLoader()) {
            camel.getExecutorServiceManager().addThreadFactoryListener((source, factory) -> task -> {
                Thread thread = factory.newThread(task);
                thread.setContextClassLoader(ofApplication);
                return thread;
            });
            component();
            users.inProduction(() -> {
                Thread.currentThread().setContextClassLoader(ofApplication);
                camel.start();
            });

            users.as("ann", () -> {
                Executor routes = routeThreadsOf(camel);
                assertThat(CompletableFuture.supplyAsync(
                                () -> Thread.currentThread().getContextClassLoader(), routes))
                        .succeedsWithin(PATIENCE)
                        .isSameAs(ofApplication);
            });
        }
    }

    /**
     * Like the lambda of a class that sets Camel up in its static initializer, this listener runs on no other thread
     * meanwhile.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallerWaitsForNoOtherThreadToRunAListener(boolean startsFirst) {
        Object initializer = new Object();
        camel.getExecutorServiceManager().addThreadFactoryListener((source, factory) -> task -> {
            synchronized (initializer) {
                return factory.newThread(task);
            }
        });
        FutureTask<?> setUp = new FutureTask<>(() -> {
            synchronized (initializer) {
                if (startsFirst) {
                    camel.start();
                }
                addService();
                RouteBuilder.addRoutes(
                        camel, r -> r.from("master:orders:timer:tick").log("tick"));
                camel.start();
                return null;
            }
        });

        new Thread(setUp).start();

        assertThat(setUp).succeedsWithin(PATIENCE);
    }

    @Test
    void aListenerMayReadTheNameOfCamelsThreadFactory() throws Exception {
        camel.getExecutorServiceManager().addThreadFactoryListener((source, factory) -> (CamelThreadFactory) factory);
        addRouteWithDynamicLock("timeout=60s");
        users.inProduction(camel::start);
        users.as("ann", () -> seenOn(routeThreadsOf(camel)));

        assertThatCallsSee(ORIGIN);
    }

    @Test
    void eachThreadOfAListenerMayReadTheNameOfCamelsThreadFactory() throws Exception {
        CompletableFuture<String> tick = new CompletableFuture<>();
        camel.getExecutorServiceManager()
                .addThreadFactoryListener((source, factory) -> task -> factory.newThread(() -> {
                    MDC.put("pool", ((CamelThreadFactory) factory).getName());
                    task.run();
                }));
        addService();
        RouteBuilder.addRoutes(camel, r -> r.from("master:orders:timer:tick").process(any -> tick.complete("done")));

        camel.start();

        assertThat(tick).succeedsWithin(PATIENCE);
    }

    @Test
    void camelsOwnListenerForLoggingChangesNothing() throws Exception {
        camel.getExecutorServiceManager().addThreadFactoryListener(new MDCThreadFactoryListener());
        addRouteWithDynamicLock("timeout=60s");
        users.inProduction(camel::start);

        assertThatCallsSee(ORIGIN);
    }

    private URLClassLoader newLoader() {
        return new URLClassLoader(new URL[0], getClass().getClassLoader());
    }

    private final class WatchedEndpoint extends DefaultEndpoint {

        private final CompletableFuture<String> atStart;
        private final CompletableFuture<String> atStop;

        WatchedEndpoint(CompletableFuture<String> atStart, CompletableFuture<String> atStop) {
            this.atStart = atStart;
            this.atStop = atStop;
            setCamelContext(camel);
            setEndpointUri("watched://feed");
        }

        @Override
        public Producer createProducer() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Consumer createConsumer(Processor steps) {
            return new DefaultConsumer(this, steps) {
                @Override
                protected void doStart() throws Exception {
                    super.doStart();
                    atStart.complete(users.seen());
                }

                @Override
                protected void doStop() throws Exception {
                    atStop.complete(users.seen());
                    super.doStop();
                }
            };
        }
    }
}
