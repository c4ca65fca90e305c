// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.jars;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.io.File;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Starts a Redis in a JVM that gets the kit's jars in one of several ways, and returns what that JVM has printed. This
 * class has a package of its own, because the kit's module would hide it in one of the kit's packages.
 */
public final class KitJars {

    private static final Path KIT = entryWith("io/camelredlock/testkit/RedisNodes.class");
    private static final Path WINDOWS = entryWith("io/camelredlock/redis/windows/package-info.class");
    private static final Path OTHER_SYSTEMS = entryWith("redis-server-7.0.15-linux-amd64");

    private KitJars() {}

    public static String runOnClassPath(Path temporary) {
        return run(temporary, List.of());
    }

    public static String runWithoutRedisForWindows(Path temporary) {
        return run(temporary, List.of(WINDOWS));
    }

    public static String runOnModulePath(Path temporary) {
        String modules = String.join(
                File.pathSeparator,
                asJar(KIT, temporary.resolve("redlock-testkit.jar")),
                asJar(WINDOWS, temporary.resolve("redlock-redis-windows.jar")),
                OTHER_SYSTEMS.toString());
        return run(
                temporary,
                List.of(KIT, WINDOWS, OTHER_SYSTEMS),
                "--module-path=" + modules,
                "--add-modules=redlock.testkit");
    }

    private static String run(Path temporary, List<Path> notOnClassPath, String... jvmOptions) {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (JvmProcess jvm = JvmProcess.of(Main.class)
                .classPath(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(entry -> !notOnClassPath.contains(Path.of(entry)))
                        .collect(joining(File.pathSeparator)))
                .jvmOptions("-Xmx64m", "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + temporary)
                .jvmOptions(jvmOptions)
                .onLine(lines::add)
                .onErrorLine(lines::add)
                .start()) {
            assertThat(jvm.awaitExit(PATIENCE)).isPresent();
        }
        return String.join("\n", lines);
    }

    /** An IDE gives the tests folders of classes, but only a jar can be an automatic module. */
    private static String asJar(Path entry, Path jar) {
        if (!Files.isDirectory(entry)) {
            return entry.toString();
        }
        String[] arguments = {"--create", "--file", jar.toString(), "-C", entry.toString(), "."};
        assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
        return jar.toString();
    }

    /** Returns the jar or folder of the class path that has the resource. */
    private static Path entryWith(String resource) {
        String url = ClassLoader.getSystemResource(resource).toString();
        return Path.of(URI.create(url.replace(resource, "").replaceAll("^jar:|!/$", "")));
    }

    /** Starts a Redis, and prints its version and the kit's module. */
    static final class Main {

        private Main() {}

        public static void main(String[] arguments) {
            try (RedisNodes nodes = RedisNodes.start(1)) {
                System.out.println(
                        "Redis " + nodes.get(0).info("redis_version") + " from " + RedisNodes.class.getModule());
            }
        }
    }
}
