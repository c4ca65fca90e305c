// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.upgrade;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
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
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;

/**
 * Starts an application whose jars claim different versions. Each has one of today's classes, and comes first on the
 * class path.
 */
@Tag("slow")
@Tag("scenario")
final class MixedJarsIT {

    private static final String NODES = "camel.cluster.redlock.nodes";

    @TempDir
    Path folder;

    @EnableAutoConfiguration
    static class Application {

        @Bean
        @ConditionalOnProperty("own.nodes")
        Redlock own(@Value("${own.nodes}") String nodes) {
            return JedisRedlock.connect(JedisOptions.builder().nodes(nodes).build(), RedlockOptions.defaults());
        }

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
    void anEngineOfTheApplicationNamesAnOlderCoreToo() throws IOException {
        assertThat(errorsOfStart(jars("1.0", "2.0", "2.0"), "own.nodes"))
                .singleElement()
                .asString()
                .contains("ERROR", "camel-redlock-starter is 2.0, but redlock-core is 1.0", "camel-redlock-bom");
    }

    /** A library that has relocated our classes still has Maven's files. */
    @Test
    void equalVersionsGetNoErrorEvenBehindALibraryWithAnotherOne() throws IOException {
        Path library = folder.resolve("library");
        Path maven = Files.createDirectories(library.resolve("META-INF/maven/io.camelredlock/camel-redlock"));
        Files.writeString(maven.resolve("pom.properties"), "version=1.0");

        assertThat(errorsOfStart(library + File.pathSeparator + jars("2.0", "2.0", "2.0"), NODES))
                .isEmpty();
    }

    @Test
    void anUnknownVersionGetsNone() throws IOException {
        assertThat(errorsOfStart("", "", "2.0")).isEmpty();
    }

    private List<String> errorsOfStart(String engine, String component, String starter) throws IOException {
        return errorsOfStart(jars(engine, component, starter), NODES);
    }

    private static List<String> errorsOfStart(String classPath, String nodesOption) throws IOException {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (RedisNodes nodes = RedisNodes.start(1);
                JvmProcess jvm = JvmProcess.of(Application.class)
                        .classPath(classPath)
                        .jvmOptions("-XX:TieredStopAtLevel=1")
                        .arguments("--" + nodesOption + "=" + nodes.addresses())
                        .onLine(lines::add)
                        .start()) {
            assertThat(jvm.awaitExit(PATIENCE)).isPresent();
        }
        assertThat(lines).contains("closed");
        return lines.stream()
                .filter(line -> line.contains("different versions"))
                .toList();
    }

    private String jars(String engine, String component, String starter) throws IOException {
        return String.join(
                File.pathSeparator,
                jar("redlock-core", "core/Redlock", engine),
                jar("redlock-jedis", "jedis/JedisRedlock", engine),
                jar("camel-redlock", "component/RedlockComponent", component),
                jar("camel-redlock-starter", "springboot/RedlockClusterServiceAutoConfiguration", starter),
                System.getProperty("java.class.path"));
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
