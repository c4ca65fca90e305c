// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Removes the processes and folders of JVMs that were killed together with their guard, and on Windows the folders of
 * all JVMs that have ended.
 */
final class Leftovers {

    /** Process start times and file times are accurate to about a second. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(2);

    private Leftovers() {}

    /** The file that the owner of a folder keeps locked as long as it lives. */
    static Path lockOf(Path folder) {
        return folder.resolveSibling(folder.getFileName() + ".lock");
    }

    /** Ends the processes and removes the folders of all owners that are gone. */
    static void clear(Path running) throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(running, Files::isDirectory)) {
            for (Path folder : folders) {
                clearIfOrphaned(folder);
            }
        }
    }

    private static void clearIfOrphaned(Path folder) throws IOException {
        Path lockFile = lockOf(folder);
        try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            if (lock != null) {
                killProcesses(folder);
                TempFolder.discard(folder);
                if (Files.notExists(folder)) { // else the next JVM needs the lock to try again
                    Files.deleteIfExists(lockFile);
                }
            }
        } catch (NoSuchFileException | OverlappingFileLockException inUse) {
            // Its guard is removing the folder, or it belongs to this JVM.
        } catch (IOException held) {
            // Windows refuses to open a file that another JVM is removing.
            if (!OperatingSystem.IS_WINDOWS) {
                throw held;
            }
        }
    }

    private static void killProcesses(Path folder) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.pid")) {
            for (Path file : files) {
                kill(Files.readAllLines(file), Files.getLastModifiedTime(file).toInstant());
            }
        }
    }

    private static void kill(List<String> idAndProgram, Instant written) {
        if (idAndProgram.size() == 2) { // else it was killed before it became a program
            ProcessHandle.of(Long.parseLong(idAndProgram.get(0)))
                    .filter(process -> isTheOneThatWrote(process.info(), idAndProgram.get(1), written))
                    .ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    /** A process id may have been given to another process since: that one started later, or runs another program. */
    static boolean isTheOneThatWrote(ProcessHandle.Info process, String program, Instant written) {
        return process.command().filter(program::equals).isPresent()
                && process.startInstant()
                        .filter(start -> !start.isAfter(written.plus(CLOCK_TOLERANCE)))
                        .isPresent();
    }
}
