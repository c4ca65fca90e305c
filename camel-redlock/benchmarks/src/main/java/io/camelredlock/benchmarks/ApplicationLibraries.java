// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.core.Redlock;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.springboot.CurrentLock;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets Maven resolve the class path of a small application. Camel and Spring Boot search every jar as they start, so
 * the many peers on the class path of the benchmarks would make any start slow, and our share of it small.
 */
final class ApplicationLibraries {

    private static final Path FOLDER = Path.of("target", "start-cost").toAbsolutePath();
    private static final List<Class<?>> ONE_CLASS_OF_EACH_JAR =
            List.of(Redlock.class, JedisRedlock.class, RedlockComponent.class, CurrentLock.class);

    private ApplicationLibraries() {}

    /** {@code runtime} is a profile of {@code application-pom.xml}. */
    static String classPath(String runtime, boolean hasRedlock) throws IOException, InterruptedException {
        List<String> entries = new ArrayList<>(List.of(jarOf(ApplicationLibraries.class)));
        if (hasRedlock) {
            ONE_CLASS_OF_EACH_JAR.forEach(type -> entries.add(jarOf(type)));
        }
        entries.add(resolve(hasRedlock ? runtime + ",jedis" : runtime));
        return String.join(File.pathSeparator, entries);
    }

    private static String jarOf(Class<?> type) {
        return Path.of(URI.create(
                        type.getProtectionDomain().getCodeSource().getLocation().toString()))
                .toString();
    }

    private static String resolve(String profiles) throws IOException, InterruptedException {
        Path pom = Files.createDirectories(FOLDER).resolve("pom.xml");
        Path libraries = FOLDER.resolve("libraries");
        try (InputStream source = ApplicationLibraries.class.getResourceAsStream("application-pom.xml")) {
            Files.copy(source, pom, StandardCopyOption.REPLACE_EXISTING);
        }
        List<String> command = List.of(
                "../../mvnw",
                "--quiet",
                "--batch-mode",
                "--file=" + pom,
                "-P" + profiles,
                "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath",
                "-Dmdep.outputFile=" + libraries);
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException("'" + String.join(" ", command) + "' failed");
        }
        return Files.readString(libraries);
    }
}
