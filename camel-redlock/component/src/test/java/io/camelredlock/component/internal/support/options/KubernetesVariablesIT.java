// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.camel.main.Main;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Camel Main reads the environment itself, so only another JVM shows what it makes of a variable. */
@Tag("camel-contract")
final class KubernetesVariablesIT {

    private static final List<String> SERVICES =
            List.of("CAMEL_REDLOCK", "CAMEL_CLUSTER_REDLOCK", "CAMEL_COMPONENT_REDLOCK");
    private static final List<String> LINKS = List.of(
            "SERVICE_HOST",
            "SERVICE_PORT",
            "SERVICE_PORT_REDIS",
            "PORT",
            "PORT_6379_TCP",
            "PORT_6379_TCP_PROTO",
            "PORT_6379_TCP_PORT",
            "PORT_6379_TCP_ADDR");

    /** Prints the ttl of the service, as a proof that the variables have arrived. */
    static final class Application {

        private Application() {}

        public static void main(String[] arguments) {
            Main main = new Main();
            main.addInitialProperty("camel.cluster.redlock.nodes", "embedded");
            main.addInitialProperty("camel.component.redlock.key-prefix", "redlock:");
            main.start();
            RedlockClusterService service = main.getCamelContext().hasService(RedlockClusterService.class);
            System.out.println("started with " + Objects.requireNonNull(service).getTtl());
            main.stop();
        }
    }

    @Test
    void theVariablesOfAServiceDoNotFailTheStart(@TempDir Path folder) throws Exception {
        Path output = folder.resolve("output");
        ProcessBuilder pod = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(), Application.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        pod.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        pod.environment().put("CAMEL_CLUSTER_REDLOCK_TTL", "15s");
        SERVICES.forEach(service -> LINKS.forEach(link -> pod.environment().put(service + "_" + link, "6379")));

        Process jvm = pod.start();
        try {
            assertThat(jvm.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(Files.readString(output)).contains("started with 15000");
        } finally {
            jvm.destroyForcibly();
        }
    }
}
