// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.upgrade;

import static io.camelredlock.core.harness.EarlierRelease.PREVIOUS;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.core.harness.EarlierRelease;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What any release has stored on Redis opens today, and the previous release opens what we store. One JVM writes each
 * kind of data that its release has, a night passes, and a JVM of the other release reads.
 */
@Tag("slow")
@Tag("scenario")
@Tag("upgrade")
@Execution(ExecutionMode.CONCURRENT)
final class StoredDataIT {

    private static final String TODAY = System.getProperty("java.class.path");
    private static final int ALL_KINDS = 12;

    @AutoClose
    private final RedisNodes nodes = RedisNodes.start(1);

    /** The hand-over string needs a longer ttl than the other members accept. */
    @AutoClose
    private final RedisNodes handOverNodes = RedisNodes.start(1);

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "0.1.0, 3, 4c7c90f2ec1d3f654544776d93e78c4f9176e7c8",
        "0.4.0, 10, 6f88bf561eaa05e06d0734834678df7d6f742872",
        "0.8.0, 10, 6e240a9afba5f4a6b35c74f0fadfadb262e23731"
    })
    void dataOfAnOldReleaseOpens(String version, int kinds, String commit) {
        EarlierRelease release = new EarlierRelease(version, commit);
        store(release.classPath(), release, "");

        assertThat(run("read", TODAY, release, "")).hasSize(kinds).allMatch(line -> line.startsWith("opens "));
    }

    @ParameterizedTest(name = "preset={0}")
    @ValueSource(strings = {"", "failover"})
    void dataOfThePreviousReleaseOpens(String preset) {
        store(PREVIOUS.classPath(), PREVIOUS, preset);

        assertThat(run("read", TODAY, PREVIOUS, preset)).hasSize(ALL_KINDS).allMatch(line -> line.startsWith("opens "));
    }

    @Test
    void thePreviousReleaseOpensOurData() {
        store(TODAY, PREVIOUS, "");

        assertThat(run("read", PREVIOUS.classPath(), PREVIOUS, ""))
                .hasSize(ALL_KINDS)
                .allMatch(line -> line.startsWith("opens "));
    }

    /** The control: without it, a reader that reads nothing would pass the other tests. */
    @Test
    void theReaderMissesEachKindOnAnEmptiedRedis() {
        store(PREVIOUS.classPath(), PREVIOUS, "");
        nodes.forEach(RedisNode::flush);
        handOverNodes.forEach(RedisNode::flush);

        assertThat(run("read", TODAY, PREVIOUS, "")).hasSize(ALL_KINDS).allMatch(line -> line.startsWith("lost "));
    }

    /** Leaves only the keys that would outlast a night. */
    private void store(String classPath, EarlierRelease kindsOf, String preset) {
        run("write", classPath, kindsOf, preset);
        RedisNode redis = nodes.get(0);
        await("the end of the crashed job's lock")
                .until(() -> redis.keys("redlock:*").isEmpty());
        for (String key : redis.keys()) {
            long left = redis.pttl(key);
            if (left >= 0 && left < Duration.ofMinutes(5).toMillis()) {
                redis.command("DEL", key);
            }
        }
    }

    /** Returns the member's verdict on each kind. */
    private List<String> run(String role, String classPath, EarlierRelease kindsOf, String preset) {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (JvmProcess member = JvmProcess.of(StoredDataMember.class)
                .classPath(classPath)
                .jvmOptions(
                        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn")
                .arguments(
                        role,
                        kindsOf.version(),
                        folder.toString(),
                        nodes.addresses(),
                        handOverNodes.addresses(),
                        preset)
                .onLine(lines::add)
                .start()) {
            assertThat(member.awaitExit(PATIENCE.multipliedBy(3))).hasValue(0);
            await().until(() -> lines.contains("end"));
        }
        return lines.subList(0, lines.size() - 1);
    }
}
