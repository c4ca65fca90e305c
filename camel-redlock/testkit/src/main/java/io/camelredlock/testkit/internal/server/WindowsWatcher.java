// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Ends one process after this JVM, on Windows. A {@code cmd} reads from a pipe that only this JVM holds, so it goes on
 * when the JVM is gone: after the shutdown hooks, or after a kill. Java gives it a hidden console of its own, which
 * Ctrl+C does not reach.
 */
final class WindowsWatcher {

    private WindowsWatcher() {}

    /** The task that ends the watcher also keeps it referenced. Collecting it would close the pipe. */
    @SuppressWarnings("FutureReturnValueIgnored") // Nobody waits for the end of the watcher.
    static void watch(Process process, Path program) throws IOException {
        Path system = Path.of(Objects.requireNonNullElse(System.getenv("SystemRoot"), "C:\\Windows"), "System32");
        List<String> command = new ArrayList<>(List.of(system.resolve("cmd.exe").toString(), "/d", "/c"));
        command.addAll(script(process.pid(), program));
        Process watcher = new ProcessBuilder(command)
                .directory(system.toFile()) // cmd looks for taskkill here first
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        process.onExit().thenRun(watcher::destroyForcibly);
    }

    /**
     * The name spares another program that has got the id meanwhile. Filters that match nothing are no error, so the
     * last command runs only where taskkill knows no filters, as under wine.
     */
    static List<String> script(long pid, Path program) {
        List<String> words = new ArrayList<>(List.of("set", "/p", "line=", "&"));
        words.addAll(List.of("taskkill", "/f", "/fi", "PID eq " + pid, "/fi", "IMAGENAME eq " + program.getFileName()));
        words.addAll(List.of("||", "taskkill", "/f", "/pid", Long.toString(pid)));
        return words;
    }
}
