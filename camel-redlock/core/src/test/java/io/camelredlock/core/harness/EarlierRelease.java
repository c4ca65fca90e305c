// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A release as the project's history has it. In a source archive or a shallow clone, a test that asks for it is
 * skipped.
 */
public record EarlierRelease(String version, String commit) {

    /** The members of this release must run beside today's. */
    public static final EarlierRelease PREVIOUS =
            new EarlierRelease("0.15.0", "b02ecba1624fbccad44a242242e6ae41b04f6d83");

    /** The modules of the product, each with a class by which we find it on the class path. */
    private static final Map<String, String> MODULES = Map.of(
            "core", "io/camelredlock/core/Redlock.class",
            "jedis", "io/camelredlock/jedis/JedisRedlock.class",
            "component", "io/camelredlock/component/RedlockComponent.class",
            "starter", "io/camelredlock/springboot/OncePerTick.class");

    /** Returns the paths of the release's files in these folders. */
    public Stream<String> files(String... folders) {
        assumeHistory();
        return Stream.of(folders)
                .flatMap(folder -> run("git", "ls-tree", "-r", "--name-only", commit, folder)
                        .lines());
    }

    /** Returns a file of the release, by its path from the project's root. */
    public String read(String path) {
        assumeHistory();
        return run("git", "show", commit + ":" + path);
    }

    /**
     * Returns the class path of the tests, with the release in place of each of today's modules. The release is
     * compiled once.
     *
     * @param optionalJars libraries that the release compiles against, and that the tests lack
     */
    public String classPath(Path... optionalJars) {
        Path folder = Path.of("target", "release-" + version).toAbsolutePath();
        List<String> sources = new ArrayList<>();
        List<String> entries = new ArrayList<>(List.of(folder.resolve("classes").toString()));
        try {
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                List<String> replaced = sourcesOf(entry);
                sources.addAll(replaced);
                replaced.forEach(source ->
                        entries.add(folder.resolve(source + "/resources").toString()));
                if (replaced.isEmpty()) {
                    entries.add(entry);
                }
            }
            String classPath = String.join(File.pathSeparator, entries);
            Stream.of(optionalJars).map(Path::toString).forEach(entries::add);
            buildOnce(folder, sources, String.join(File.pathSeparator, entries));
            return classPath;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns the source folders of the module that an entry of the class path has, or none for a library. */
    private static List<String> sourcesOf(String entry) throws IOException {
        try (URLClassLoader alone =
                new URLClassLoader(new URL[] {Path.of(entry).toUri().toURL()}, null)) {
            return MODULES.keySet().stream()
                    .filter(module -> alone.findResource(MODULES.get(module)) != null)
                    .flatMap(module -> (module.equals("component") ? Stream.of("main", "generated") : Stream.of("main"))
                            .map(kind -> "camel-redlock/" + module + "/src/" + kind))
                    .toList();
        }
    }

    /** The monitor keeps out the other threads of the test run, and the file lock its other JVMs. */
    private synchronized void buildOnce(Path folder, List<String> sources, String classPath) throws IOException {
        assumeHistory();
        try (FileChannel lock = FileChannel.open(Files.createDirectories(folder).resolve("lock"), CREATE, WRITE)) {
            lock.lock();
            if (!Files.exists(folder.resolve("built"))) {
                String archive = folder.resolve("sources.tar").toString();
                run(Stream.concat(Stream.of("git", "archive", "--output", archive, commit), sources.stream())
                        .toArray(String[]::new));
                run("tar", "-xf", archive, "-C", folder.toString());
                compile(folder, classPath);
                Files.createFile(folder.resolve("built"));
            }
        }
    }

    private void compile(Path folder, String classPath) throws IOException {
        String classes = Files.createDirectories(folder.resolve("classes")).toString();
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-nowarn", "-parameters", "-encoding", "UTF-8", "-d", classes, "-cp", classPath));
        try (Stream<Path> files = Files.walk(folder)) {
            files.map(Path::toString).filter(name -> name.endsWith(".java")).forEach(arguments::add);
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .as("exit status of the compiler for release %s", version)
                .isZero();
    }

    private void assumeHistory() {
        assumeTrue(
                run("sh", "-c", "git cat-file -t " + commit + " 2>&1 || true").equals("commit\n"),
                "needs release " + version + " from the git history");
    }

    /** Runs a command in the project's root, and returns its output. */
    private static String run(String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .directory(new File("../.."))
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.onExit().join().exitValue()).as(output).isZero();
            return output;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public String toString() {
        return version;
    }
}
