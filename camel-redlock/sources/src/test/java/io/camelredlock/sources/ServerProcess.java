// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import io.camelredlock.testkit.internal.server.ProcessGuard;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.core.ThrowingRunnable;

/** A program that runs in a folder, and ends with this JVM at the latest. */
final class ServerProcess implements AutoCloseable {

    static final String HOST = "127.0.0.1";

    private final String name;
    private final File log;
    private final Process process;

    ServerProcess(Path folder, ProcessBuilder command) throws IOException {
        name = new File(command.command().get(0)).getName();
        log = folder.resolve(name + ".log").toFile();
        command.environment().put("HOME", folder.toString());
        command.directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log);
        process = ProcessGuard.instance().start(command);
    }

    /** Repeats the request until it succeeds, and fails with the program's output if the program ends. */
    void awaitAnswerTo(ThrowingRunnable request) {
        await("an answer of " + name)
                .atMost(PATIENCE.multipliedBy(3))
                .pollInterval(Duration.ofMillis(500))
                .dontCatchUncaughtExceptions()
                .failFast(() -> assertThat(process.isAlive())
                        .withFailMessage(() -> name + " has ended. If it is missing, '.ci/run sources' installs it.\n"
                                + contentOf(log))
                        .isTrue())
                .ignoreExceptions()
                .untilAsserted(request);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
