// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.testkit.RedisNode;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Release 0.1.0, compiled from the project's history together with {@link PortableMember}. */
public final class EarlierRelease {

    /** The settings of a {@link PortableMember} that logs in as the user of {@link #createUser}. */
    public static final String LOGIN = "username=worker password=password";

    private static final String REVISION = "4c7c90f2ec1d3f654544776d93e78c4f9176e7c8";
    private static final List<String> MODULES = List.of("camel-redlock/core/src/main", "camel-redlock/jedis/src/main");
    private static final String MANUAL = "src-docs/engine.md";
    private static final Path FOLDER = Path.of("target", "release-0.1.0").toAbsolutePath();

    private static @Nullable String classPath;

    private EarlierRelease() {}

    /** The release and its libraries, without any of today's classes. Skips the test in a source archive or a shallow clone. */
    public static synchronized String classPath() {
        if (classPath == null) {
            try {
                extract();
                classPath = compile();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        return classPath;
    }

    /** Runs the {@code ACL SETUSER} command of the release's manual. A restart of the node removes the user. */
    public static void createUser(RedisNode node) {
        classPath();
        try (Stream<String> lines = Files.lines(FOLDER.resolve(MANUAL))) {
            String command = lines.filter(line -> line.startsWith("ACL SETUSER"))
                    .findFirst()
                    .orElseThrow();
            node.command("ACL", command.substring("ACL ".length()).split(" "));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void extract() throws IOException {
        String archive = Files.createDirectories(FOLDER).resolve("sources.tar").toString();
        List<String> git =
                new ArrayList<>(List.of("git", "-C", "../..", "archive", "--output", archive, REVISION, MANUAL));
        git.addAll(MODULES);
        String failure = failureOf(git);
        assumeTrue(failure.isEmpty(), "needs release 0.1.0 from the git history: " + failure);
        assertThat(failureOf(List.of("tar", "-xf", archive, "-C", FOLDER.toString())))
                .isEmpty();
    }

    private static String failureOf(List<String> command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            return process.onExit().join().exitValue() == 0 ? "" : command.get(0) + " failed: " + output;
        } catch (IOException missing) {
            return missing.toString();
        }
    }

    private static String compile() throws IOException {
        String classes = Files.createDirectories(FOLDER.resolve("classes")).toString();
        List<String> entries = new ArrayList<>(List.of(classes));
        MODULES.forEach(
                module -> entries.add(FOLDER.resolve(module + "/resources").toString()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (isLibrary(entry)) {
                entries.add(entry);
            }
        }
        String path = String.join(File.pathSeparator, entries);
        List<String> arguments =
                new ArrayList<>(List.of("-proc:none", "-nowarn", "-encoding", "UTF-8", "-d", classes, "-cp", path));
        arguments.add("src/test/java/" + PortableMember.class.getName().replace('.', '/') + ".java");
        try (Stream<Path> files = Files.walk(FOLDER)) {
            files.map(Path::toString).filter(name -> name.endsWith(".java")).forEach(arguments::add);
        }
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new));
        assertThat(status).as("exit status of the compiler").isZero();
        return path;
    }

    private static boolean isLibrary(String entry) throws IOException {
        try (URLClassLoader alone =
                new URLClassLoader(new URL[] {Path.of(entry).toUri().toURL()}, null)) {
            return alone.findResource("io/camelredlock/") == null;
        }
    }
}
