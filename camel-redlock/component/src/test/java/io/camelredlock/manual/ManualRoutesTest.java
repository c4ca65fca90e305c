// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.DeadNodes;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.camel.CamelContext;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Loads each route as a page prints it, without Redis or a broker. It has no finding, or its page acknowledges that.
 */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD) // the samples' Quartz schedulers have one name
final class ManualRoutesTest {

    private static final Pattern ACKNOWLEDGED =
            Pattern.compile("(camel\\.redlock\\.acknowledged\\.[\\w-]+) *= *([\\w,-]+)");

    private static URLClassLoader compiled;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        compiled = PrintedRoute.compileInto(folder);
    }

    @AfterAll
    static void closeLoader() throws IOException {
        compiled.close();
    }

    static List<PrintedRoute> samples() {
        return PrintedRoute.ALL;
    }

    @ParameterizedTest
    @MethodSource("samples")
    void aSampleHasNoOpenFinding(PrintedRoute sample, @TempDir Path inbox) throws Exception {
        try (CamelContext camel = application(inbox)) {
            PrintedRoute.addOldService(camel, inbox.resolve("locks"));
            ACKNOWLEDGED
                    .matcher(sample.page().text())
                    .results()
                    .forEach(line -> camel.getPropertiesComponent().addInitialProperty(line.group(1), line.group(2)));
            sample.addTo(camel, compiled);
            addService(camel, sample);

            camel.start();

            assertThat(camel.getRoutes()).isNotEmpty();
            assertThat(new RedlockAdmin(camel, null, "a test").findings()).isEmpty();
        }
    }

    private static void addService(CamelContext camel, PrintedRoute sample) throws Exception {
        if (camel.getRegistry().findByType(RedlockClusterService.class).isEmpty()) {
            RedlockClusterService service = new RedlockClusterService();
            service.setNodes(DeadNodes.dead(1));
            service.setKeyPrefix("redlock:");
            service.setPartitions(sample.snippet().code().contains("{{partition}}") ? Map.of("tenant", "2") : Map.of());
            camel.addService(service);
        }
    }

    private static CamelContext application(Path inbox) {
        CamelContext camel = new DefaultCamelContext();
        camel.setAutoStartup(false);
        Map.of(
                        "inbox",
                        inbox.toString(),
                        "rejected",
                        inbox.resolve("rejected").toString(),
                        "redis.nodes",
                        DeadNodes.dead(1),
                        "broker",
                        "tcp://" + DeadNodes.dead(2),
                        "orders",
                        "jms:orders?transacted=true",
                        "report.cron",
                        "0+0+4+*+*+?")
                .forEach(camel.getPropertiesComponent()::addInitialProperty);
        camel.addComponent(
                "jms", JmsComponent.jmsComponent(new ActiveMQJMSConnectionFactory("tcp://" + DeadNodes.dead(2))));
        camel.getRegistry().bind("paho-mqtt5", new Mqtt5Subscriber());
        camel.getRegistry().bind("paho", new Mqtt3Subscriber());
        camel.getRegistry().bind("database", new DriverManagerDataSource());
        Stream.of("importer", "work", "orders", "parcels", "check", "store", "reporter", "shop")
                .forEach(name -> camel.getRegistry().bind(name, new Bean()));
        return camel;
    }

    /** Stands for each bean that a sample calls. */
    public static final class Bean {

        public void importOrder() {}

        public void importReturn() {}

        public void updateStock() {}

        public boolean isUnpacked() {
            return true;
        }
    }
}
