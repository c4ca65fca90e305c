// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplicationAotProcessor;

/** Generates and compiles an application's code as Spring Boot's build plugins do, and runs it. */
@Tag("slow")
@Tag("scenario")
final class WithLockAotIT {

    @TempDir
    Path folder;

    @Test
    void aMethodHasItsLockAndReadinessFollowsRedis() throws Exception {
        String out = folder.toString();
        String classPath = out + File.pathSeparator + System.getProperty("java.class.path");
        try (RedisNodes nodes = RedisNodes.start(1)) {
            String[] settings = {
                "--camel.cluster.redlock.enabled=true",
                "--camel.cluster.redlock.key-prefix=redlock:",
                "--camel.cluster.redlock.ttl=4s",
                "--camel.cluster.redlock.health-check-mode=readiness",
                "--spring.data.redis.url=redis://" + nodes.addresses(),
                "--server.port=0",
                "--server.address=127.0.0.1",
                "--management.endpoint.health.probes.enabled=true"
            };
            run(JvmProcess.of(SpringApplicationAotProcessor.class)
                    .arguments(Stream.concat(
                                    Stream.of(AotShop.class.getName(), out, out, out, "shop", "shop"),
                                    Stream.of(settings))
                            .toArray(String[]::new)));
            compile(classPath);
            run(JvmProcess.of(AotShop.class)
                    .classPath(classPath)
                    .jvmOptions("-Dspring.aot.enabled=true")
                    .arguments(settings));
        }
    }

    private void compile(String classPath) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            Stream<String> sources = files.map(Path::toString).filter(file -> file.endsWith(".java"));
            String[] arguments = Stream.concat(Stream.of("-proc:none", "-cp", classPath), sources)
                    .toArray(String[]::new);
            assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                    .isZero();
        }
    }

    private static void run(JvmProcess.Builder program) {
        List<String> log = new CopyOnWriteArrayList<>();
        try (JvmProcess jvm = program.onLine(log::add).onErrorLine(log::add).start()) {
            assertThat(jvm.awaitExit(PATIENCE.multipliedBy(4)))
                    .as(() -> String.join("\n", log))
                    .hasValue(0);
        }
    }
}
