// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.component.lock.repository.TwoOnceMembers.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.manual.FilesOnceRoute;
import io.camelredlock.manual.MessagesOnceRoute;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.camel.Processor;
import org.apache.camel.main.Main;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the samples of the page on work done once, in each way of declaring the repository. */
final class OnceExamplesIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private static final MBeanServer MBEANS = ManagementFactory.getPlatformMBeanServer();

    private final Journal journal = new Journal();
    private final Main main = new Main();

    @TempDir
    Path inbox;

    @BeforeEach
    void configure(RedisNodes nodes) {
        main.addInitialProperty("camel.component.redlock.nodes", nodes.addresses());
        main.addInitialProperty("camel.component.redlock.key-prefix", "redlock:");
        main.addInitialProperty("inbox", inbox.toString());
        main.addInitialProperty("orders", "direct:orders");
        main.bind("work", (Processor)
                exchange -> journal.write(exchange.getMessage().getBody(String.class)));
    }

    @AfterEach
    void stop() {
        main.stop();
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "yaml", "xml", "properties"})
    void aMessageThatComesTwiceRunsOnce(String language, RedisNodes nodes) {
        switch (language) {
            case "java" -> main.configure().addRoutesBuilder(new MessagesOnceRoute());
            case "properties" -> {
                main.setPropertyPlaceholderLocations("classpath:examples/once/message.properties");
                main.configure()
                        .addRoutesBuilder(TestRoutes.of(r -> r.from("direct:orders")
                                .idempotentConsumer(r.header("orderId"))
                                .idempotentRepository("once")
                                .to("bean:work")));
            }
            default -> main.configure().withRoutesIncludePattern("classpath:examples/once/message." + language);
        }
        main.start();

        List.of("7", "8", "7").forEach(this::order);

        assertThat(journal.entries()).containsExactly("7", "8");
        Duration retention = Duration.ofDays(language.equals("java") ? 7 : 2);
        assertThat(Duration.ofMillis(nodes.get(0).pttl("redlock-done:orders:7")))
                .isBetween(retention.minusMinutes(5), retention);
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "yaml"})
    void aFileIsProcessedAndMarked(String language, RedisNodes nodes) throws IOException {
        Files.writeString(inbox.resolve("a.txt"), "text");
        if (language.equals("java")) {
            main.configure().addRoutesBuilder(new FilesOnceRoute());
        } else {
            main.configure().withRoutesIncludePattern("classpath:examples/once/file.yaml");
        }

        main.start();

        soon().until(() -> nodes.get(0).keys("redlock-done:inbox:a.txt-4-*").size() == 1);
        assertThat(journal.entries()).containsExactly("text");
    }

    @Test
    void anOperatorLooksUpAndForgetsAKey() throws JMException {
        main.configure().withName("operated").addRoutesBuilder(new MessagesOnceRoute());
        main.start();
        List.of("7", "8", "7").forEach(this::order);
        ObjectName name = new ObjectName("org.apache.camel:context=operated,type=redlock,repository=\"orders\"");
        assertThat(MBEANS.getAttribute(name, "Duplicates")).isEqualTo(1L);
        assertThat(MBEANS.getAttribute(name, "UnwrittenMarks")).isEqualTo(0L);
        assertThat(MBEANS.getAttribute(name, "InProgress")).isEqualTo(0);
        assertThat(call(name, "isDone", "7")).isEqualTo(true);

        assertThat(call(name, "forget", "7")).isEqualTo(true);

        assertThat(call(name, "isDone", "7")).isEqualTo(false);
        List.of("7", "8").forEach(this::order);
        MBEANS.invoke(name, "clear", null, null);
        order("8");
        assertThat(journal.entries()).containsExactly("7", "8", "7", "8");
        main.stop();
        assertThat(MBEANS.isRegistered(name)).isFalse();
    }

    @Test
    void plainJavaRunsTheWorkOnce() throws Exception {
        main.start();
        Redlock redlock = main.getCamelContext()
                .getComponent("redlock", RedlockComponent.class)
                .redlock();

        Once once = new Once(redlock, "invoices");
        Optional<String> receipt = once.run("invoice-7", (lease, signal) -> send("invoice-7", lease.fencingToken()));

        assertThat(receipt).contains("sent");
        assertThat(once.run("invoice-7", (lease, signal) -> send("again", 0))).isEmpty();
        assertThat(journal.entries()).singleElement().asString().startsWith("invoice-7");
    }

    private String send(String invoice, long fencingToken) {
        journal.write(invoice + " " + fencingToken);
        return "sent";
    }

    private void order(String id) {
        main.getCamelContext().createProducerTemplate().sendBodyAndHeader("direct:orders", id, "orderId", id);
    }

    private static Object call(ObjectName name, String operation, String key) throws JMException {
        return MBEANS.invoke(name, operation, new Object[] {key}, new String[] {String.class.getName()});
    }
}
