// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.core.harness.Samples.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Topologies;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.harness.EarlierRelease;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** JVMs share one job while they are killed, stopped and replaced. The long form lasts 100 ticks. */
@Tag("slow")
@Tag("scenario")
@Tag("alone")
final class TicksThroughDeploymentsIT {

    private static final int TICKS = LONG ? 100 : 20;
    private static final Duration FRESH = Duration.ofSeconds(6);

    private final List<Member> members = new CopyOnWriteArrayList<>();
    private final List<Run> runs = new CopyOnWriteArrayList<>();
    private final String today = System.getProperty("java.class.path");

    @AfterEach
    void endMembers() {
        members.forEach(member -> member.process.close());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Timeout(600)
    void everyTickIsFinishedOrReplacedAndOnlyAStopRepeatsOne(int servers) {
        try (RedisNodes nodes = RedisNodes.start(servers)) {
            String[] arguments = {nodes.addresses(), "&catchUp=1h"};
            long end = System.currentTimeMillis() + TICKS * DeployedJvm.INTERVAL_MILLIS;
            int faults = 0;
            for (; faults < 5 || System.currentTimeMillis() < end; faults++) {
                while (members.size() < 2) {
                    start(today, arguments);
                }
                disturb(faults % 5, arguments);
                awaitFinishedTick();
            }

            checkHistory();
            assertThat(runs).as("runs that a fault cut off").anyMatch(run -> !run.ended);
            System.out.printf(
                    "%d servers: %d faults, %d runs, %d cut off, %d repeats%n",
                    servers,
                    faults,
                    runs.size(),
                    runs.stream().filter(run -> !run.ended).count(),
                    runs.size() - runs.stream().map(run -> run.tick).distinct().count());
        }
    }

    /** No later tick comes to replace this one, and no member waits for it. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aNightsRunSurvivesTwoKillsAndTwoStopsOfItsOnlyMember(int servers) {
        ZonedDateTime due =
                Instant.now().minusSeconds(600).truncatedTo(ChronoUnit.MINUTES).atZone(ZoneOffset.UTC);
        String nightly = "0+" + due.getMinute() + "+" + due.getHour() + "+*+*+?";
        try (RedisNodes nodes = RedisNodes.start(servers);
                Redlock engine = JedisRedlock.connect(
                        JedisOptions.builder().nodes(nodes.addresses()).build(),
                        RedlockOptions.builder().ttl(DeployedJvm.TTL).build())) {
            engine.marks("oncePerTick", Duration.ofDays(8))
                    .timeout(Duration.ofMinutes(1))
                    .write("job", due.minusDays(1).toInstant().toEpochMilli());
            for (boolean byKill : List.of(true, false, true, false)) {
                Member member = start(today, nodes.addresses(), runs.isEmpty() ? "&catchUp=1h" : "", nightly, "36000");
                soon().until(() -> member.last.tick > 0);
                member.end(byKill);
            }
            Member last = start(today, nodes.addresses(), "", nightly);
            soon().until(() -> last.last.ended);

            assertThat(runs)
                    .hasSize(5)
                    .allMatch(run -> run.tick == due.toInstant().toEpochMilli());
            checkHistory();
        }
    }

    @ParameterizedTest
    @CsvSource({"one, restart, 2", "one, hang, 2", "one, restart, 1", "three, restart, 3", "sentinel, fail-over, 2"})
    void noRunBeginsBesideALongOneThatHasLostItsLease(String topology, String outage, int count) {
        try (RedisNodes nodes = Topologies.start(topology)) {
            Run lost = loseLongRun(nodes, outage, Collections.nCopies(count, today));

            soon().until(() -> lost.ended && runs.size() > runs.indexOf(lost) + 1);

            checkHistory();
        }
    }

    @Test
    void aMemberThatIsKilledAfterItsLossKeepsNobodyOut() {
        try (RedisNodes nodes = RedisNodes.start(1)) {
            Run lost = loseLongRun(nodes, "restart", List.of(today, today));
            soon().until(() ->
                    lost.lastSign - lost.began > DeployedJvm.TTL.multipliedBy(5).toNanos());

            lost.member.end(true);

            soon().until(() -> runs.size() > runs.indexOf(lost) + 1);
            assertThat(lost.ended).isFalse();
            checkHistory();
        }
    }

    @Test
    @Tag("upgrade")
    void longRunsGoOnAfterAnOutageBesideTheEarlierRelease() throws Exception {
        for (List<String> workerFirst : List.of(
                List.of(today, EarlierRelease.PREVIOUS.classPath()),
                List.of(EarlierRelease.PREVIOUS.classPath(), today))) {
            try (RedisNodes nodes = Topologies.start("one")) {
                Run lost = loseLongRun(nodes, "restart", workerFirst);
                soon().until(() -> lost.ended);
                lost.member.end(true);
                soon().until(() -> runs.stream().anyMatch(run -> !run.member.equals(lost.member)));

                checkHistory();
                members.forEach(member -> member.end(true));
                runs.clear();
            }
        }
    }

    /**
     * Starts members whose job lasts ten times the ttl, and returns the first member's run once the outage has cost it
     * its lease.
     */
    private Run loseLongRun(RedisNodes nodes, String outage, List<String> classPaths) {
        String[] arguments = {nodes.addresses(), "&onLost=ignore", "0/2+*+*+*+*+?", "200"};
        start(classPaths.get(0), arguments);
        soon().until(() -> !runs.isEmpty());
        classPaths.stream().skip(1).forEach(classPath -> start(classPath, arguments));
        // A slow start of the others may have used most of that run up.
        Run run = soon().until(() -> runs.getLast(), last -> last.lastSign - last.began < FRESH.toNanos());
        switch (outage) {
            case "fail-over" -> { // A lease would outlast it, so the claim of a lost one has to.
                nodes.replication().master(0).command("DEL", "redlock:job");
                soon().until(() -> run.lost);
                nodes.replication().failOver(0);
            }
            case "hang" -> {
                nodes.forEach(RedisNode::freeze);
                soon().until(() -> run.lost);
                nodes.forEach(RedisNode::thaw);
            }
            default -> {
                nodes.forEach(RedisNode::kill);
                soon().until(() -> run.lost);
                nodes.forEach(RedisNode::restart);
            }
        }
        soon().until(() -> run.lost);
        return run;
    }

    private void disturb(int fault, String[] arguments) {
        int before = runs.size();
        soon().until(() -> runs.size() > before);
        Member worker = runs.get(before).member;
        Member standby = members.stream()
                .filter(member -> !member.equals(worker))
                .findAny()
                .orElseThrow();
        switch (fault) {
            case 0 -> worker.end(true);
            case 1 -> worker.end(false);
            case 2, 3 -> {
                for (Member old : fault == 2 ? List.of(worker, standby) : List.of(standby, worker)) {
                    old.end(false);
                    start(today, arguments);
                }
            }
            default -> {
                worker.end(false);
                standby.end(false);
                start(today, arguments);
            }
        }
    }

    @Test
    @Tag("upgrade")
    void noTickRunsTwiceBesideTheEarlierReleaseOrAfterARollBack() throws Exception {
        String earlier = EarlierRelease.PREVIOUS.classPath();
        try (RedisNodes nodes = RedisNodes.start(1)) {
            Member old = start(earlier, nodes.addresses());
            for (String release : List.of(today, earlier)) {
                awaitFinishedTick();
                Member next = start(release, nodes.addresses());
                awaitFinishedTick();
                awaitFinishedTick();
                old.end(false);
                old = next;
            }
            awaitFinishedTick();

            checkHistory();
            assertThat(runs.stream().map(run -> run.member).distinct()).hasSize(3);
        }
    }

    private void awaitFinishedTick() {
        long now = System.currentTimeMillis();
        soon().until(() -> runs.stream().anyMatch(run -> run.ended && run.tick > now));
    }

    /**
     * A member that was ended may have printed the end of its last run without marking it. A lost lease excuses an
     * overlap only after a stop, or beside a member of another release.
     */
    private void checkHistory() {
        List<Run> history =
                runs.stream().sorted(Comparator.comparingLong(run -> run.began)).toList();
        for (int i = 1; i < history.size(); i++) {
            Run earlier = history.get(i - 1);
            Run run = history.get(i);
            boolean wasCutOff = earlier.lost || (earlier.member.ended && earlier.equals(earlier.member.last));
            assertThat(run.tick)
                    .as("the tick after %s", earlier.tick)
                    .isGreaterThanOrEqualTo(earlier.tick + (wasCutOff ? 0 : 1));
            assertThat(earlier.ended || wasCutOff)
                    .as("tick %s ended or was cut off", earlier.tick)
                    .isTrue();
            boolean isExcused =
                    earlier.lost && (earlier.member.stopped || !earlier.member.classPath.equals(run.member.classPath));
            assertThat(isExcused || earlier.lastSign < run.began)
                    .as("tick %s overlaps no later run", earlier.tick)
                    .isTrue();
        }
    }

    private Member start(String classPath, String... arguments) {
        Member member = new Member(classPath, arguments);
        members.add(member);
        soon().until(() -> member.up);
        return member;
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(20)).atMost(PATIENCE.multipliedBy(2));
    }

    /** One member's attempt at one tick. Times are monotonic nanoseconds. */
    private static final class Run {

        final Member member;
        final long tick;
        final long began;
        volatile long lastSign;
        volatile boolean ended;
        volatile boolean lost;

        Run(Member member, long tick, long began) {
            this.member = member;
            this.tick = tick;
            this.began = began;
            this.lastSign = began;
        }
    }

    /** One JVM. */
    private final class Member {

        final String classPath;
        final JvmProcess process;
        volatile Run last = new Run(this, -1, 0);
        volatile boolean up;
        volatile boolean ended;
        volatile boolean stopped;

        Member(String classPath, String... arguments) {
            this.classPath = classPath;
            process = JvmProcess.of(DeployedJvm.class)
                    .classPath(classPath)
                    .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx96m")
                    .jvmOptions("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn")
                    .arguments(arguments)
                    .onLine(this::said)
                    .start();
        }

        void end(boolean byKill) {
            ended = true;
            stopped = !byKill;
            if (byKill) {
                process.kill();
            } else {
                process.terminate();
            }
            soon().until(() -> !process.isAlive());
            members.remove(this);
        }

        private Run lastRunOf(String tick) {
            return runs.stream()
                    .filter(run -> run.member.equals(this) && run.tick == Long.parseLong(tick))
                    .reduce((earlier, later) -> later)
                    .orElse(last);
        }

        private void said(String line) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "up" -> up = true;
                case "begins" -> {
                    last = new Run(this, Long.parseLong(words[1]), Long.parseLong(words[2]));
                    runs.add(last);
                }
                case "works" -> lastRunOf(words[1]).lastSign = Long.parseLong(words[2]);
                case "ends" -> lastRunOf(words[1]).ended = true;
                case "loses" ->
                    runs.stream()
                            .filter(run -> run.member.equals(this) && run.tick == Long.parseLong(words[1]))
                            .forEach(run -> run.lost = true);
                default -> System.err.println(line);
            }
        }
    }
}
