// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("captures the log")
final class JarVersionCheckTest {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @ParameterizedTest
    @CsvSource({"ours, 1.0, 1", "ours, 3.0, 1", "ours, 2.0, 0", "library, 1.0, 0", "lost, 1.0, 0"})
    void onlyAVersionBesideItsClassesCounts(String place, String core, int errors, @TempDir Path folder)
            throws IOException {
        write(folder.resolve("ours/io/camelredlock/core/Redlock.class"), "");
        write(folder.resolve("ours/io/camelredlock/component/RedlockComponent.class"), "");
        write(folder.resolve("ours/META-INF/maven/io.camelredlock/camel-redlock/pom.properties"), "version=2.0");
        write(folder.resolve(place + "/META-INF/maven/io.camelredlock/redlock-core/pom.properties"), "version=" + core);
        URL[] classPath = {
            folder.resolve("library").toUri().toURL(),
            folder.resolve("ours").toUri().toURL()
        };

        try (URLClassLoader loader = new URLClassLoader(classPath, null)) {
            JarVersionCheck.check(loader);
        }

        assertThat(log.text().lines())
                .filteredOn(line -> line.contains("different versions"))
                .hasSize(errors)
                .allSatisfy(line -> assertThat(line)
                        .contains("ERROR", "camel-redlock=2.0, redlock-core=" + core, "camel-redlock-bom"));
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
