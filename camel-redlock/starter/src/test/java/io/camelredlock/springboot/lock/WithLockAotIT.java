// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import io.camelredlock.testkit.JvmProcess;
import java.util.concurrent.CopyOnWriteArrayList;
import java.io.File;
import static org.assertj.core.api.Assertions.assertThat;
import org.junit.jupiter.api.io.TempDir;
import java.nio.file.Files;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.camelredlock.core.Redlock;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import io.camelredlock.core.LeaseLostException;
import org.springframework.boot.SpringApplicationAotProcessor;
import org.junit.jupiter.api.Tag;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.support.TransactionSynchronization;
import javax.tools.ToolProvider;
import java.util.stream.Stream;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import java.util.ArrayList;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.SpringApplication;
import org.springframework.aot.AotDetector;

/** Generates and compiles an application's code as Spring Boot's build plugins do, and runs it. */
@Tag("slow")
@Tag("scenario")
final class WithLockAotIT {

    @TempDir
    Path folder;

    @EnableAutoConfiguration
    @Import({Shop.Application.class, Shop.Transactions.class})
    public static class Application {

        public static void main(String[] arguments) {
            try (ConfigurableApplicationContext spring = SpringApplication.run(Application.class, arguments)) {
                Redlock redlock = spring.getBean(Redlock.class);
                List<Integer> outcomes = new ArrayList<>();
                assertThatThrownBy(() -> spring.getBean(Shop.Orders.class).change("7", () -> {
                    assertThat(redlock.tryAcquire("order-7")).isEmpty();
                    TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                        @Override
                        public void afterCompletion(int status) {
                            outcomes.add(status);
                        }
                    });
                    redlock.beforeCheckpoint();
                })).isInstanceOf(LeaseLostException.class);
                assertThat(outcomes).containsExactly(TransactionSynchronization.STATUS_ROLLED_BACK);
                assertThat(AotDetector.useGeneratedArtifacts()).isTrue();
            }
        }
    }

    @Test
    void aMethodHasItsLockAndALossRollsItBack() throws Exception {
        String out = folder.toString();
        String classPath = out + File.pathSeparator + System.getProperty("java.class.path");
        try (RedisNodes nodes = RedisNodes.start(1)) {
            String redis = "--camel.cluster.redlock.nodes=" + nodes.addresses();
            String noWeb = "--spring.main.web-application-type=none";
            run(JvmProcess.of(SpringApplicationAotProcessor.class).arguments(Application.class.getName(), out, out, out, "shop", "shop", redis, noWeb));
            try (Stream<Path> files = Files.walk(folder)) {
                Stream<String> sources = files.map(Path::toString).filter(file -> file.endsWith(".java"));
                String[] arguments = Stream.concat(Stream.of("-proc:none", "-cp", classPath), sources).toArray(String[]::new);
                assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
            }
            run(JvmProcess.of(Application.class).classPath(classPath).jvmOptions("-Dspring.aot.enabled=true").arguments(redis, noWeb));
        }
    }

    private static void run(JvmProcess.Builder program) {
        List<String> log = new CopyOnWriteArrayList<>();
        try (JvmProcess jvm = program.onLine(log::add).onErrorLine(log::add).start()) {
            assertThat(jvm.awaitExit(Duration.ofMinutes(4))).as(() -> String.join("\n", log)).hasValue(0);
        }
    }
}
