// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The source files of the whole project, without build output. */
final class Repository {

    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private static final List<Path> FILES = Stream.of(
                    "README.md", "CHANGELOG.md", "pom.xml", ".ci", "camel-redlock", "examples", "src-docs")
            .flatMap(name -> walk(ROOT.resolve(name).toFile()))
            .map(ROOT::relativize)
            .sorted()
            .toList();

    private Repository() {}

    /** The files whose path from the root matches the glob. */
    static Stream<Path> files(String glob) {
        var matcher = ROOT.getFileSystem().getPathMatcher("glob:" + glob);
        return FILES.stream().filter(matcher::matches).map(ROOT::resolve);
    }

    /** Whether the path of some file ends with these names. It is much quicker than a glob. */
    static boolean hasFile(String end) {
        Path names = Path.of(end);
        return FILES.stream().anyMatch(file -> file.endsWith(names));
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static Stream<Path> walk(File file) {
        if (file.isFile()) {
            return Stream.of(file.toPath());
        }
        return Stream.of(Objects.requireNonNull(file.listFiles()))
                .filter(child -> !child.getName().equals("target"))
                .flatMap(Repository::walk);
    }
}
