// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.DeadNodes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.file.cluster.FileLockClusterService;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.component.master.MasterComponent;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.support.ResourceHelper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Loads each route as a page prints it, without Redis or a broker. It has no finding, or its page acknowledges that. */
@Tag("slow")
@Tag("before-camel-4.22") // the pages spell routePolicy in YAML as the earlier releases do
@Execution(ExecutionMode.SAME_THREAD) // the samples' Quartz schedulers have one name
final class ManualRoutesTest {

    private static final Pattern ROUTE = Pattern.compile("(?m)^ *(from\\(|(- )?from:|<from )");
    private static final Pattern CONFIGURE =
            Pattern.compile("(?ms)^( *)public void configure\\(\\)[^\\n]*\\n(.*?)^\\1}");
    private static final Pattern IMPORT =
            Pattern.compile("import (java|org\\.apache\\.camel|io\\.camelredlock\\.(core|component)(?=\\.[A-Z])).*");
    private static final Pattern ACKNOWLEDGED =
            Pattern.compile("(camel\\.redlock\\.acknowledged\\.[\\w-]+) *= *([\\w,-]+)");

    private static final List<Sample> SAMPLES = ManualPage.all()
            .flatMap(page -> page.snippets()
                    .filter(snippet -> ROUTE.matcher(snippet.code()).find())
                    .map(snippet -> new Sample(page, snippet)))
            .toList();

    @TempDir
    static Path folder;

    private record Sample(ManualPage page, Snippet snippet) {

        boolean isJava() {
            return snippet.language().equals("java");
        }

        String className() {
            return "Sample" + SAMPLES.indexOf(this);
        }

        /** Puts the statements into a class that has the variables which the pages leave to the reader. */
        String asClass() {
            boolean isBeginning = !snippet.code().contains(";");
            Matcher whole = CONFIGURE.matcher(isBeginning ? String.join("\n", snippet.source()) : snippet.code());
            return """
                    %s
                    public class %s extends org.apache.camel.builder.RouteBuilder {
                        org.apache.camel.Processor work = exchange -> {};
                        public void configure() throws Exception {
                            var oldService = getContext()
                                    .getComponent("old-master", org.apache.camel.component.master.MasterComponent.class)
                                    .getService();
                            %s
                        }
                    }
                    """.formatted(
                    snippet.source().stream().filter(IMPORT.asMatchPredicate()).collect(Collectors.joining("\n")),
                    className(),
                    whole.find() ? whole.group(2) : snippet.code());
        }

        @Override
        public String toString() {
            return page + ", " + snippet.comment();
        }
    }

    @BeforeAll
    static void compile() throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
        for (Sample sample : SAMPLES.stream().filter(Sample::isJava).toList()) {
            arguments.add(Files.writeString(folder.resolve(sample.className() + ".java"), sample.asClass())
                    .toString());
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();

        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));

        assertThat(status).as(errors.toString(UTF_8)).isZero();
        assertThat(SAMPLES).hasSizeGreaterThan(40);
    }

    static Stream<Sample> samples() {
        return SAMPLES.stream();
    }

    @ParameterizedTest
    @MethodSource("samples")
    void aSampleHasNoOpenFinding(Sample sample, @TempDir Path inbox) throws Exception {
        try (URLClassLoader classes = new URLClassLoader(
                        new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
                CamelContext camel = application(inbox)) {
            addOldService(camel, inbox.resolve("locks"));
            ACKNOWLEDGED
                    .matcher(sample.page().text())
                    .results()
                    .forEach(line -> camel.getPropertiesComponent().addInitialProperty(line.group(1), line.group(2)));
            if (sample.isJava()) {
                camel.addRoutes(classes.loadClass(sample.className())
                        .asSubclass(RouteBuilder.class)
                        .getConstructor()
                        .newInstance());
            } else {
                PluginHelper.getRoutesLoader(camel)
                        .loadRoutes(ResourceHelper.fromString(
                                "sample." + sample.snippet().language(),
                                sample.snippet().code()));
            }
            addService(camel, sample);

            camel.start();

            assertThat(camel.getRoutes()).isNotEmpty();
            assertThat(new RedlockAdmin(camel, null, "a test").findings()).isEmpty();
        }
    }

    private static void addService(CamelContext camel, Sample sample) throws Exception {
        if (camel.getRegistry().findByType(RedlockClusterService.class).isEmpty()) {
            RedlockClusterService service = new RedlockClusterService();
            service.setNodes(DeadNodes.dead(1));
            service.setPartitions(sample.snippet().code().contains("{{partition}}") ? Map.of("tenant", "2") : Map.of());
            camel.addService(service);
        }
    }

    /** The guide on switching has the former cluster service beside ours. */
    private static void addOldService(CamelContext camel, Path locks) {
        FileLockClusterService old = new FileLockClusterService();
        old.setCamelContext(camel);
        old.setRoot(locks.toString());
        MasterComponent master = new MasterComponent();
        master.setService(old);
        camel.addComponent("old-master", master);
    }

    private static CamelContext application(Path inbox) {
        CamelContext camel = new DefaultCamelContext();
        camel.setAutoStartup(false);
        Map.of(
                        "inbox",
                        inbox.toString(),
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
