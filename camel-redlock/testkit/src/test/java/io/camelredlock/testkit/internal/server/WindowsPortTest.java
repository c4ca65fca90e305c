// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.camelredlock.testkit.NotPossibleHereException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What every system can check. {@link KitOnWindowsIT} runs the program. */
final class WindowsPortTest {

    @Test
    void theBuildBringsTheProgramWithTheKnownHash(@TempDir Path folder) throws IOException {
        Path program = folder.resolve(RedisBinary.name("Windows 11", "amd64"));
        try (InputStream bundled = ClassLoader.getSystemResourceAsStream(WindowsPort.RESOURCE)) {
            Files.copy(bundled, program);
        }
        assertThat(WindowsPort.isIntact(program)).isTrue();

        Files.writeString(program, "x", StandardOpenOption.APPEND);
        assertThat(WindowsPort.isIntact(program)).isFalse();
    }

    @Test
    void withoutTheJarTheMessageNamesItsArtifact() {
        WindowsPort.requireJar(ClassLoader.getSystemClassLoader());

        assertThatExceptionOfType(UncheckedIOException.class)
                .isThrownBy(() -> WindowsPort.requireJar(ClassLoader.getPlatformClassLoader()))
                .withMessageContainingAll("io.camelredlock:redlock-redis-windows", "-Dredis.binary=");
    }

    @Test
    void leavesOutTheOptionsThatSwitchPersistenceOff() {
        List<String> arguments = List.of("--save", "", "--maxmemory", "9mb", "--appendonly", "NO");

        assertThat(WindowsPort.commandLine(new ServerSettings("Save", arguments)))
                .containsExactly("--persistence-available", "no", "--requirepass", "Save", "--maxmemory", "9mb");
    }

    @ParameterizedTest
    @CsvSource({
        "--appendonly yes, without persistence",
        "--save 60 1, without persistence",
        "--replicaof 127.0.0.1 1, replicas",
        "--tls-port 1, no TLS",
        "--cluster-enabled yes, Redis Cluster"
    })
    void skipsWhatThePortCannotDo(String option, String reason) {
        ServerSettings settings = new ServerSettings("", List.of(option.split(" ")));

        assertThatExceptionOfType(NotPossibleHereException.class)
                .isThrownBy(() -> WindowsPort.commandLine(settings))
                .withMessageContaining(reason);
    }

    /** Wine's taskkill knows no filters, so no test here runs them. */
    @Test
    void theWatcherNamesTheIdAndTheProgram() {
        assertThat(WindowsWatcher.script(42, Path.of("kit", WindowsPort.FILE)))
                .containsSequence("taskkill", "/f", "/fi", "PID eq 42", "/fi", "IMAGENAME eq " + WindowsPort.FILE);
    }
}
