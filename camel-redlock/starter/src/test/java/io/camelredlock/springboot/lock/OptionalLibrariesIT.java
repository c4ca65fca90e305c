// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.springboot.CurrentLock;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.io.File;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * The annotation works in a transaction, and warns of nothing, in a JVM that lacks the libraries that it can look into.
 */
@Tag("slow")
@Tag("scenario")
final class OptionalLibrariesIT {

    @EnableAutoConfiguration
    public static class Application {

        @WithLock("order")
        public long token() {
            return CurrentLock.get().fencingToken();
        }

        public static void main(String[] arguments) {
            try (ConfigurableApplicationContext spring = new SpringApplicationBuilder(Application.class)
                    .web(WebApplicationType.NONE)
                    .run(arguments)) {
                TransactionSynchronizationManager.initSynchronization();
                TransactionSynchronizationManager.setActualTransactionActive(true);
                TransactionSynchronizationManager.bindResource("any", "resource");
                long token = spring.getBean(Application.class).token();
                TransactionSynchronizationUtils.triggerBeforeCommit(false);
                TransactionSynchronizationUtils.triggerAfterCompletion(0);
                System.out.println("committed with token " + token);
            }
        }
    }

    @EnableAutoConfiguration
    public static class WithoutAnnotations {

        public static void main(String[] arguments) {
            new SpringApplicationBuilder(WithoutAnnotations.class)
                    .web(WebApplicationType.NONE)
                    .run(arguments)
                    .close();
            System.out.println("stopped");
        }
    }

    @Test
    void anApplicationWithoutTheAnnotationStartsWithoutSpringTx() {
        String libraries = "spring-(tx|jdbc|orm|data|jms|kafka|messaging)|hibernate|Hikari|camel-(sql|jms|jpa|jta)";

        assertThat(runWithout(libraries, WithoutAnnotations.class)).contains("stopped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hibernate", "hibernate|spring-orm|spring-jdbc|jakarta.persistence|jakarta.transaction"})
    void aCallNeedsNoneOf(String libraries) {
        assertThat(runWithout(libraries, Application.class))
                .anyMatch(line -> line.startsWith("committed"))
                .noneMatch(line -> line.contains("@WithLock"));
    }

    /** Returns the application's output. */
    private static List<String> runWithout(String libraries, Class<?> application) {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(jar -> !new File(jar).getName().matches("(" + libraries + ").*"))
                .collect(Collectors.joining(File.pathSeparator));
        assertThat(classPath).isNotEqualTo(System.getProperty("java.class.path"));
        List<String> log = new CopyOnWriteArrayList<>();
        try (RedisNodes nodes = RedisNodes.start(1);
                JvmProcess jvm = JvmProcess.of(application)
                        .classPath(classPath)
                        .arguments("--camel.cluster.redlock.nodes=" + nodes.addresses())
                        .onLine(log::add)
                        .onErrorLine(log::add)
                        .start()) {
            assertThat(jvm.awaitExit(PATIENCE.multipliedBy(2))).as("%s", log).hasValue(0);
        }
        return log;
    }
}
