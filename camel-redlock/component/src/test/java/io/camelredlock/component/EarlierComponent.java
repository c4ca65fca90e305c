// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.core.Redlock;
import io.camelredlock.jedis.JedisRedlock;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The component of release 0.2.0 with its engine, compiled from the project's history. */
final class EarlierComponent {

    private static final String REVISION = "882efa99edbb7abbfc4b5c8528bec254e979d3da";
    private static final Path FOLDER = Path.of("target", "component-0.2.0").toAbsolutePath();
    private static final List<String> SOURCES = Stream.of(
                    "core/src/main", "jedis/src/main", "component/src/main", "component/src/generated")
            .map(folder -> "camel-redlock/" + folder)
            .toList();

    private EarlierComponent() {}

    /** The class path of the tests, with the release in place of today's product. Skips the test without the history. */
    static synchronized String classPath() throws IOException, InterruptedException {
        List<Path> today = Stream.of(Redlock.class, JedisRedlock.class, RedlockClusterService.class)
                .map(type -> Path.of(URI.create(
                        type.getProtectionDomain().getCodeSource().getLocation().toString())))
                .toList();
        List<String> entries = new ArrayList<>(List.of(FOLDER.resolve("classes").toString()));
        SOURCES.forEach(
                folder -> entries.add(FOLDER.resolve(folder + "/resources").toString()));
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !today.contains(Path.of(entry).toAbsolutePath().normalize()))
                .forEach(entries::add);
        String classPath = String.join(File.pathSeparator, entries);
        if (!Files.exists(FOLDER.resolve("built"))) {
            build(classPath);
        }
        return classPath;
    }

    private static void build(String classPath) throws IOException, InterruptedException {
        String classes = Files.createDirectories(FOLDER.resolve("classes")).toString();
        String extract = "git -C ../.. archive " + REVISION + " " + String.join(" ", SOURCES) + " | tar -x -C \"$0\"";
        new ProcessBuilder("sh", "-c", extract, FOLDER.toString()).start().waitFor();
        assumeTrue(Files.exists(FOLDER.resolve(SOURCES.get(0))), "needs release 0.2.0 from the git history");
        try (Stream<Path> files = Files.walk(FOLDER)) {
            String[] arguments = Stream.concat(
                            Stream.of("-proc:none", "-nowarn", "-encoding", "UTF-8", "-d", classes, "-cp", classPath),
                            files.map(Path::toString).filter(file -> file.endsWith(".java")))
                    .toArray(String[]::new);
            assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                    .isZero();
        }
        Files.createFile(FOLDER.resolve("built"));
    }
}
