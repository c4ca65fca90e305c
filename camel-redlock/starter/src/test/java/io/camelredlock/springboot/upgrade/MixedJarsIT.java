// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.upgrade;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** Starts an application whose jars claim different versions. Each has one of today's classes, and comes first on the class path. */
@Tag("slow")
@Tag("scenario")
final class MixedJarsIT {

    @TempDir
    Path folder;

    @EnableAutoConfiguration
    static class Application {

        public static void main(String... arguments) {
            new SpringApplicationBuilder(Application.class)
                    .web(WebApplicationType.NONE)
                    .run(arguments)
                    .close();
            System.out.println("closed");
        }
    }

    @Test
    void theStartNamesAnOlderCoreAndTheCure() throws IOException {
        assertThat(errorsOfStart("1.0", "2.0", "2.0"))
                .singleElement()
                .asString()
                .contains(
                        "ERROR",
                        "redlock-core=1.0",
                        "redlock-jedis=1.0",
                        "camel-redlock=2.0",
                        "camel-redlock-starter=2.0",
                        "camel-redlock-bom");
    }

    @Test
    void theStarterItselfNamesAnOlderComponent() throws IOException {
        assertThat(errorsOfStart("1.0", "1.0", "2.0"))
                .first()
                .asString()
                .contains("ERROR", "camel-redlock-starter is 2.0, but camel-redlock is 1.0", "camel-redlock-bom");
    }

    @Test
    void equalVersionsGetNoError() throws IOException {
        assertThat(errorsOfStart("2.0", "2.0", "2.0")).isEmpty();
    }

    @Test
    void anUnknownVersionGetsNone() throws IOException {
        assertThat(errorsOfStart("", "", "2.0")).isEmpty();
    }

    private List<String> errorsOfStart(String engine, String component, String starter) throws IOException {
        String classPath = String.join(
                File.pathSeparator,
                jar("redlock-core", "core/Redlock", engine),
                jar("redlock-jedis", "jedis/JedisRedlock", engine),
                jar("camel-redlock", "component/RedlockComponent", component),
                jar("camel-redlock-starter", "springboot/RedlockClusterServiceAutoConfiguration", starter),
                System.getProperty("java.class.path"));
        List<String> lines = new CopyOnWriteArrayList<>();
        try (RedisNodes nodes = RedisNodes.start(1);
                JvmProcess jvm = JvmProcess.of(Application.class)
                        .classPath(classPath)
                        .jvmOptions("-XX:TieredStopAtLevel=1")
                        .arguments("--camel.cluster.redlock.nodes=" + nodes.addresses())
                        .onLine(lines::add)
                        .start()) {
            assertThat(jvm.awaitExit(PATIENCE)).isPresent();
        }
        assertThat(lines).contains("closed");
        return lines.stream()
                .filter(line -> line.contains("different versions"))
                .toList();
    }

    private String jar(String artifact, String type, String version) throws IOException {
        Path path = folder.resolve(artifact + ".jar");
        String classFile = "io/camelredlock/" + type + ".class";
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(path));
                InputStream code = getClass().getResourceAsStream("/" + classFile)) {
            jar.putNextEntry(new JarEntry(classFile));
            code.transferTo(jar);
            jar.putNextEntry(new JarEntry("META-INF/maven/io.camelredlock/" + artifact + "/pom.properties"));
            jar.write((version.isEmpty() ? "" : "version=" + version).getBytes(StandardCharsets.UTF_8));
        }
        return path.toString();
    }
}
