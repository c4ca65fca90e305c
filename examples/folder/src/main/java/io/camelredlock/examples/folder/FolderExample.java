// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.folder;

import io.camelredlock.examples.folder.FileLedger.Entry;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/**
 * Three {@link FolderMember}s empty a shared folder, and two of them are killed in the middle of a file. The exit
 * status is 0 if the {@link FileLedger} shows that every file was finished, and that only the work of a killed member
 * was repeated.
 */
public final class FolderExample {

    private static final List<String> FILES = IntStream.range(100, 124)
            .mapToObj(number -> "invoice-" + number + ".txt")
            .toList();

    private final AtomicInteger readyMembers = new AtomicInteger();
    private final Path folder;
    private final Path inbox;
    private final FileLedger ledger;

    private FolderExample(Path folder) throws IOException {
        this.folder = folder;
        this.inbox = Files.createDirectory(folder.resolve("inbox"));
        this.ledger = new FileLedger(Files.createFile(folder.resolve("ledger.txt")));
    }

    /** Takes no arguments. Each run has a new folder under {@code target}. */
    public static void main(String[] arguments) throws IOException {
        Path target = Files.createDirectories(Path.of("target").toAbsolutePath());
        FolderExample example = new FolderExample(Files.createTempDirectory(target, "run-"));
        example.play();
        System.exit(example.report(Set.of("A", "B")) ? 0 : 1);
    }

    private void play() throws IOException {
        try (RedisNodes redis = RedisNodes.builder()
                        .nodes(1)
                        .knownEmptyFor(FolderMember.KEY_PREFIX)
                        .start();
                JvmProcess a = start("A", redis);
                JvmProcess b = start("B", redis);
                JvmProcess c = start("C", redis)) {
            await("all members have started", () -> readyMembers.get() == 3);
            for (String file : FILES) {
                // A file enters the folder by a move, so that no member sees half of it.
                Files.move(Files.writeString(folder.resolve(file), "Please pay."), inbox.resolve(file));
            }
            System.out.println("A, B and C empty " + inbox + ", which has " + FILES.size() + " files.");
            kill("A", a, 1);
            kill("B", b, 2);
            System.out.println("C takes over their files when the leases expire, within 10 s.");
            await(
                    "the folder is empty",
                    () -> FILES.stream().map(inbox::resolve).noneMatch(Files::exists));
        }
    }

    private JvmProcess start(String name, RedisNodes redis) {
        return JvmProcess.of(FolderMember.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx96m")
                .jvmOptions("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn")
                .arguments(
                        name, redis.addresses(), inbox.toString(), ledger.path().toString())
                .onLine(line -> readyMembers.addAndGet(line.equals("READY") ? 1 : 0))
                .start();
    }

    private void kill(String name, JvmProcess member, int afterFiles) {
        await(name + " works on a file", () -> ledger.isWorking(name, afterFiles));
        member.kill();
        System.out.println("SIGKILL to " + name + " in the middle of a file.");
    }

    private static void await(String event, Callable<Boolean> condition) {
        Awaitility.await(event)
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    private boolean report(Set<String> killed) throws IOException {
        List<Entry> entries = ledger.entries();
        int finished = 0;
        int takenOver = 0;
        System.out.println("The ledger " + ledger.path() + " shows:");
        for (String file : FILES) {
            List<Entry> history =
                    entries.stream().filter(entry -> entry.file().equals(file)).toList();
            boolean once = FileLedger.isFinishedOnce(history, killed);
            System.out.println("  " + file + "  " + history + (once ? "" : "  WRONG"));
            finished += once ? 1 : 0;
            takenOver += history.size() > 2 ? 1 : 0;
        }
        System.out.printf(
                "RESULT {\"files\":%d,\"finished\":%d,\"kills\":%d,\"takenOver\":%d}%n",
                FILES.size(), finished, killed.size(), takenOver);
        return finished == FILES.size();
    }
}
