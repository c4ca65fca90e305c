// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.component.lock.repository.TwoOnceMembers.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.camel.Exchange;
import org.apache.camel.Navigate;
import org.apache.camel.Processor;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What repositories cost at the start, and what they leave behind. */
@Tag("camel-contract")
final class RepositoryLifeIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private static final MBeanServer MBEANS = ManagementFactory.getPlatformMBeanServer();

    private final DefaultCamelContext context = new DefaultCamelContext();
    private final List<WeakReference<Object>> garbage = new CopyOnWriteArrayList<>();

    @TempDir
    Path folder;

    @BeforeEach
    void connect(RedisNodes nodes) {
        RedlockConfiguration options =
                context.getComponent("redlock", RedlockComponent.class).getConfiguration();
        options.setNodes(nodes.addresses());
        options.setKeyPrefix("redlock:");
    }

    @AfterEach
    void stop() {
        context.stop();
    }

    @Test
    void aCalledRouteIsWalkedOnceWhateverTheNumberOfRepositories() throws Exception {
        CountedStep step = new CountedStep();
        context.addRoutes(TestRoutes.of(r -> r.from("direct:audit").process(step)));
        context.start();

        context.addRoutes(TestRoutes.of(r -> IntStream.range(0, 10)
                .forEach(number -> r.from("direct:in" + number)
                        .idempotentConsumer(r.body(), new RedlockIdempotentRepository("keys" + number))
                        .to("direct:audit"))));

        assertThat(step.walks)
                .as("one walk by Camel, which creates the route, and one by us")
                .hasValue(2);
    }

    private static final class CountedStep implements Processor, Navigate<Processor> {

        final AtomicInteger walks = new AtomicInteger();

        @Override
        public void process(Exchange exchange) {}

        @Override
        public boolean hasNext() {
            return false;
        }

        @Override
        public List<Processor> next() {
            walks.incrementAndGet();
            return List.of();
        }
    }

    /** With JMX, Camel 4.22 itself keeps the steps of removed routes, whatever their repository. */
    @ParameterizedTest
    @ValueSource(strings = {"inline", "bound", "folder", "pollEnrich"})
    void aReloadFreesTheOldRepositories(String use) throws Exception {
        context.disableJMX();

        reload(use);

        awaitCollected();
    }

    @ParameterizedTest
    @ValueSource(strings = {"inline", "bound", "folder", "pollEnrich"})
    void afterAReloadOnlyTheNewRepositoryHasAnMBean(String use) throws Exception {
        RedlockIdempotentRepository latest = reload(use);

        soon().until(() -> latest.add("7"));
        assertThat(mbeans()).hasSize(1);
        assertThat(MBEANS.getAttribute(mbeans().get(0), "InProgress")).isEqualTo(1);
        assertThat(latest.remove("7")).isTrue();
    }

    /** Takes the steps of Camel's own reload three times, and returns the last repository. */
    private RedlockIdempotentRepository reload(String use) throws Exception {
        context.start();
        for (String name : List.of("earlier", "orders", "orders")) {
            garbage.add(new WeakReference<>(load(use, name)));
            context.getRouteController().removeAllRoutes();
            context.getEndpointRegistry().clear();
        }
        return load(use, "orders");
    }

    private RedlockIdempotentRepository load(String use, String name) throws Exception {
        RedlockIdempotentRepository once = new RedlockIdempotentRepository(name);
        String files = "file:" + folder + "?" + FolderSetup.FILE_NOOP.options;
        if (!use.equals("inline")) {
            context.getRegistry().bind("once", once);
        }
        context.addRoutes(TestRoutes.of(r -> {
            switch (use) {
                case "folder" -> r.from(files).stop();
                case "pollEnrich" ->
                    r.from("direct:in").pollEnrich().constant(files).timeout(0);
                default ->
                    r.from("direct:in").idempotentConsumer(r.body(), once).stop();
            }
        }));
        if (use.equals("pollEnrich")) {
            try (ProducerTemplate template = context.createProducerTemplate()) {
                template.sendBody("direct:in", "poll");
            }
        }
        return once;
    }

    @Test
    void aSharedRepositoryKeepsItsMBeanUntilItsLastRouteIsRemoved() throws Exception {
        RedlockIdempotentRepository once = new RedlockIdempotentRepository("orders");
        Function<String, LambdaRouteBuilder> route = id -> r -> r.from("direct:" + id)
                .routeId(id)
                .idempotentConsumer(r.body(), once)
                .stop();
        context.addRoutes(TestRoutes.of(route.apply("first")));
        context.addRoutes(TestRoutes.of(route.apply("second")));
        context.start();

        remove("first");
        assertThat(mbeans()).hasSize(1);
        remove("second");
        assertThat(mbeans()).isEmpty();
        context.addRoutes(TestRoutes.of(route.apply("third")));
        assertThat(mbeans()).hasSize(1);
    }

    private void remove(String route) throws Exception {
        context.getRouteController().stopRoute(route);
        assertThat(context.removeRoute(route)).isTrue();
    }

    @Test
    void theBodyOfAFileWhoseLeaseWasLostIsFreed(RedisNodes nodes) throws Exception {
        FolderSetup.deliver(folder, 0, 1);
        context.getComponent("redlock", RedlockComponent.class)
                .getConfiguration()
                .setTtl(LockContext.TTL.toMillis());
        context.getRegistry().bind("once", new RedlockIdempotentRepository("orders"));
        context.addRoutes(TestRoutes.of(r -> r.from(
                        "file:" + folder + "?initialDelay=0&" + FolderSetup.FILE_MOVE.options)
                .filter(exchange -> garbage.isEmpty())
                .process(exchange -> {
                    exchange.getMessage().setBody(new byte[1]);
                    garbage.add(new WeakReference<>(exchange.getMessage().getBody()));
                    OnceMember.leasesOn(nodes).forEach(key -> nodes.get(0).command("DEL", key));
                    Lease lease = exchange.getProperty(RedlockConstants.LEASE, Lease.class);
                    soon().until(() -> !lease.isValid());
                })
                .log("the loss stops the exchange here")));
        context.start();

        soon().until(() -> FolderSetup.filesIn(folder).isEmpty());

        awaitCollected();
    }

    private void awaitCollected() {
        soon().pollInterval(Duration.ofMillis(200)).untilAsserted(() -> {
            System.gc();
            assertThat(garbage).isNotEmpty().allMatch(reference -> reference.refersTo(null));
        });
    }

    private List<ObjectName> mbeans() throws JMException {
        String pattern = "org.apache.camel:context=" + context.getManagementName() + ",type=redlock,repository=*";
        return List.copyOf(MBEANS.queryNames(new ObjectName(pattern), null));
    }
}
