// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.core.harness.Samples.LONG;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.FolderServers;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three JVMs with the default ttl share a folder of each kind, and are killed while they work on a file of each.
 * {@code -Dredlock.long=true} runs 2,000 files per folder with five kills, on each kind of Redis or on those in
 * {@code -Dredlock.topologies}. {@code -Dredlock.files} sets another number of files.
 */
@Tag("slow")
@Tag("scenario")
@Tag("alone")
final class FolderCrashIT {

    private static final int KILLS = LONG ? 5 : 1;
    private static final int FILES_PER_KILL = Integer.getInteger("redlock.files", LONG ? 2_000 : 20) / KILLS;
    private static final Duration LIMIT = PATIENCE.multipliedBy(LONG ? 15 : 2);
    private static final String POLLING = "&greedy=true&delay=" + (LONG ? 15_000 : 500);
    private static final Set<FolderSetup> SETUPS = EnumSet.range(FolderSetup.FILE_MOVE, FolderSetup.FTP_MOVE);

    private final List<Member> members = new ArrayList<>();
    private final List<String> delivered = new ArrayList<>();
    private final Map<String, List<Long>> tokens = new ConcurrentHashMap<>();
    private final Set<String> finished = ConcurrentHashMap.newKeySet();
    private final Set<String> interrupted = new HashSet<>();

    @TempDir
    Path root;

    static Stream<String> topologies() {
        return Stream.of(System.getProperty("redlock.topologies", LONG ? "one,three,sentinel,cluster" : "one")
                .split(",", -1));
    }

    @AfterEach
    void killMembers() {
        members.forEach(member -> member.jvm.close());
    }

    @ParameterizedTest
    @MethodSource("topologies")
    void everyFileIsFinishedAndOnlyAKillRepeatsOne(String topology) throws Exception {
        try (RedisNodes nodes = start(topology);
                FolderServers servers = new FolderServers(root)) {
            for (int kill = 0; kill < KILLS; kill++) {
                while (members.size() < 3) {
                    members.add(new Member(nodes, servers));
                }
                killInsideTheWork(kill * FILES_PER_KILL);
                await().atMost(LIMIT)
                        .pollInterval(Duration.ofMillis(500))
                        .untilAsserted(() -> assertThat(unfinishedPerFolder()).isEmpty());
                await().atMost(LIMIT).until(this::areMovedFoldersEmpty);
            }
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(OnceMember.leasesOn(nodes)).isEmpty());
            killMembers();
        }
        assertThat(finished).hasSize(SETUPS.size() * KILLS * FILES_PER_KILL);
        assertThat(interrupted).hasSize(SETUPS.size() * KILLS);
        tokens.forEach((file, attempts) -> assertThat(attempts).as(file).hasSize(interrupted.contains(file) ? 2 : 1));
        interrupted.stream()
                .filter(file -> file.startsWith("FILE"))
                .forEach(file -> assertThat(tokens.get(file)).isSorted().doesNotHaveDuplicates());
    }

    private void killInsideTheWork(int firstFile) throws IOException {
        members.forEach(member -> member.jvm.send("hold"));
        await().atMost(LIMIT).until(() -> members.stream().allMatch(member -> member.holding));
        for (FolderSetup setup : SETUPS) {
            delivered.addAll(FolderSetup.deliver(root.resolve(setup.name()), firstFile, FILES_PER_KILL));
        }
        Member victim = members.get(0);
        await().atMost(LIMIT).until(() -> victim.held.size() == SETUPS.size());
        victim.jvm.kill();
        interrupted.addAll(victim.held);
        members.remove(victim);
        members.forEach(member -> member.jvm.send("go"));
        await().atMost(LIMIT).until(() -> members.stream().noneMatch(member -> member.holding));
    }

    private Map<String, Long> unfinishedPerFolder() {
        return delivered.stream()
                .filter(file -> !finished.contains(file))
                .collect(groupingBy(file -> file.substring(0, file.indexOf('-')), counting()));
    }

    private boolean areMovedFoldersEmpty() throws IOException {
        for (FolderSetup setup : SETUPS) {
            if (setup.moves()
                    && !FolderSetup.filesIn(root.resolve(setup.name())).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private static RedisNodes start(String topology) {
        return switch (topology) {
            case "one" -> RedisNodes.start(1);
            case "three" -> RedisNodes.start(3);
            case "sentinel" -> RedisNodes.builder().sentinel().start();
            case "cluster" -> RedisNodes.builder().cluster().start();
            default -> throw new IllegalArgumentException("Unknown topology: " + topology);
        };
    }

    private final class Member {

        final Set<String> held = ConcurrentHashMap.newKeySet();
        final JvmProcess jvm;
        volatile boolean holding;

        Member(RedisNodes nodes, FolderServers servers) {
            Stream<String> folders =
                    SETUPS.stream().map(setup -> servers.uri(setup.scheme, setup.name(), setup.options + POLLING));
            jvm = JvmProcess.of(FolderJvm.class)
                    .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m")
                    .jvmOptions("-Dorg.slf4j.simpleLogger.defaultLogLevel=error")
                    .jvmOptions("-Dorg.slf4j.simpleLogger.log.io.camelredlock=warn")
                    .jvmOptions(
                            "-Dorg.slf4j.simpleLogger.log.org.apache.camel.component.file.GenericFileOnCompletion=warn")
                    .arguments(
                            Stream.concat(Stream.of(nodes.addresses()), folders).toArray(String[]::new))
                    .onLine(line -> record(line.split(" ", -1)))
                    .start();
        }

        private void record(String[] words) {
            switch (words[0]) {
                case "begins" ->
                    tokens.computeIfAbsent(words[1], first -> new CopyOnWriteArrayList<>())
                            .add(Long.valueOf(words[2]));
                case "holds" -> held.add(words[1]);
                case "ends" -> {
                    held.remove(words[1]);
                    finished.add(words[1]);
                }
                default -> holding = words[0].equals("hold");
            }
        }
    }
}
