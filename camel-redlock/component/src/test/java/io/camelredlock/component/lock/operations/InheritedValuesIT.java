// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.component.Internals.engineOf;
import static io.camelredlock.component.fixture.Users.NOTHING;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.fixture.Users;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.RedisNodes;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import org.apache.camel.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.Producer;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.spi.ComponentCustomizer;
import org.apache.camel.support.DefaultConsumer;
import org.apache.camel.support.DefaultEndpoint;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our threads inherit no thread-local values, neither from a caller nor from the thread that starts Camel. */
@Tag("camel-contract")
final class InheritedValuesIT {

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

    private RedlockClusterService addService() throws Exception {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(nodes.addresses());
        service.setKeyPrefix("redlock:");
        camel.addService(service);
        return service;
    }

    /** The first caller opens the engine, and callers make its pool grow. */
    @ParameterizedTest
    @ValueSource(strings = {"timeout=60s", "timeout=60s&permits=3"})
    void workAfterAnAsynchronousStepRunsAsNobody(String options) throws Exception {
        RouteBuilder.addRoutes(
                camel,
                r -> r.from("direct:order")
                        .toD("redlock:order-${body}?synchronous=false&" + options)
                        .process(users::answer));
        users.inProduction(camel::start);

        assertThat(users.call(camel, "direct:order")).containsExactly(NOTHING);
    }

    @Test
    void noPoolOfTheEngineInherits() throws Exception {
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

            assertThat(pools).map(this::seenOn).containsOnly(NOTHING);
        });
    }

    @Test
    void theListenerOfALeaseInheritsNothing() throws Exception {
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

        assertThat(seen).succeedsWithin(PATIENCE).isEqualTo(NOTHING);
    }

    private String seenOn(Executor pool) {
        CompletableFuture<String> seen = CompletableFuture.supplyAsync(users::seen, pool);
        return assertThat(seen).succeedsWithin(PATIENCE).actual().toString();
    }

    private static Executor routeThreadsOf(DefaultCamelContext context) {
        return engineOf(context.getComponent("redlock", RedlockComponent.class)).routes();
    }

    /** A consumer passes on to its own threads what it sees when it starts. */
    @ParameterizedTest
    @ValueSource(strings = {"", "master:orders:"})
    void aConsumerSeesTheValuesOfWhoeverStartsItsRoute(String master) throws Exception {
        CompletableFuture<String> atStart = new CompletableFuture<>();
        addService();
        camel.addEndpoint("watched://feed", new WatchedEndpoint(atStart));
        users.inProduction(camel::start);

        users.as(
                "ann",
                () -> RouteBuilder.addRoutes(
                        camel, r -> r.from(master + "watched://feed").log("${body}")));

        assertThat(atStart).succeedsWithin(PATIENCE).isEqualTo("ann in no stage");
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

    private URLClassLoader newLoader() {
        return new URLClassLoader(new URL[0], getClass().getClassLoader());
    }

    private final class WatchedEndpoint extends DefaultEndpoint {

        private final CompletableFuture<String> atStart;

        WatchedEndpoint(CompletableFuture<String> atStart) {
            this.atStart = atStart;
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
            };
        }
    }
}
