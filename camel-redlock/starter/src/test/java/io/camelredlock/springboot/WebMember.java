// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.builder.RouteBuilder;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.core.env.Environment;

/**
 * A member with the runbook's properties. It has a JVM of its own, because Spring Boot chooses the web stack by the
 * class path.
 */
final class WebMember implements AutoCloseable {

    private static final String PORTS = "ports ";

    final List<String> log = new CopyOnWriteArrayList<>();
    private final JvmProcess jvm;

    @EnableAutoConfiguration
    public static class Application extends RouteBuilder {

        public static void main(String[] arguments) {
            Environment started = new SpringApplicationBuilder(Application.class)
                    .properties(
                            "spring.config.import=classpath:operator.properties",
                            "server.port=0",
                            "server.address=127.0.0.1")
                    .run(arguments)
                    .getEnvironment();
            System.out.println(started.resolvePlaceholders(PORTS + "${local.server.port} ${local.management.port}"));
        }

        @Override
        public void configure() {
            from("master:orders:timer:orders").stop();
            from("timer:report?period=1h").to("redlock:report?operation=oncePerTick");
        }
    }

    WebMember(RedisNodes redis, String classPath, boolean hasManagementPort, String... properties) {
        Stream<String> port = hasManagementPort
                ? Stream.of("management.server.port=0", "management.server.address=127.0.0.1")
                : Stream.empty();
        jvm = JvmProcess.of(Application.class)
                .classPath(classPath)
                .jvmOptions(
                        "-XX:TieredStopAtLevel=1",
                        "-D" + UnaskedAutoConfigurations.WITH_WEB_LIBRARIES + "=true",
                        "-Dcamel.cluster.redlock.nodes=" + redis.addresses())
                .arguments(Stream.concat(port, Stream.of(properties))
                        .map("--"::concat)
                        .toArray(String[]::new))
                .onLine(log::add)
                .onErrorLine(log::add)
                .start();
    }

    /** Leaves out the jars whose names contain this pattern. */
    static String classPathWithout(String libraries) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(jar -> !new File(jar).getName().matches(".*(" + libraries + ").*"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    String serverPort() {
        return awaitPorts()[1];
    }

    ActuatorClient endpoint() {
        return new ActuatorClient(awaitPorts()[2]);
    }

    private String[] awaitPorts() {
        await().atMost(PATIENCE.multipliedBy(2)).until(() -> ports().isPresent() || !jvm.isAlive());
        assertThat(ports()).as("%s", String.join("\n", log)).isPresent();
        return ports().orElseThrow().split(" ", -1);
    }

    private Optional<String> ports() {
        return log.stream().filter(line -> line.startsWith(PORTS)).findAny();
    }

    @Override
    public void close() {
        jvm.close();
    }
}
