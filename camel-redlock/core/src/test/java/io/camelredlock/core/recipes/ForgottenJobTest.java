// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.model.BlockingCall;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.recipes.JobStatus.Event;
import io.camelredlock.core.services.Pauses;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The only Redis of a job that fires every minute is away, and returns without its data. In virtual time. */
@Tag("thorough")
final class ForgottenJobTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String DOUBT = "may not have run; check before repeating";

    private final ModelCluster cluster = new ModelCluster(1);
    private final ModelServer redis = cluster.servers().get(0);
    private final Schedule minutely =
            Schedule.of(after -> after.truncatedTo(ChronoUnit.MINUTES).plus(MINUTE));
    private final Instant zero = minutely.next(now()).orElseThrow();
    private final List<Long> ran = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private final CapturedLog log = new CapturedLog();

    @AfterEach
    void releaseLog() {
        log.close();
    }

    @ParameterizedTest
    @CsvSource({"cron,1,250", "cron,2,250", "cron,2,299", "interval,1,250", "interval,1,299"})
    void eachTickHasRunOrCountsOnce(String kind, int members, int back) {
        for (int member = 0; member < members; member++) {
            start(kind.equals("cron") ? minutely : Schedule.every(MINUTE));
        }

        loseRedis(10, back);
        passUntil(450);

        assertThat(ran).doesNotHaveDuplicates().contains(0L, 420L).doesNotContain(60L, 120L, 180L);
        assertThat(dropped()).isEqualTo(8 - ran.size());
        assertThat(drops()).singleElement().asString().contains("Dropped tick " + zero.plusSeconds(60), DOUBT);
    }

    @Test
    void aLossBetweenTwoTicksCountsNothing() {
        start(minutely);

        loseRedis(10, 20);
        passUntil(130);

        assertThat(ran).containsExactly(0L, 60L, 120L);
        assertThat(dropped()).isZero();
    }

    @Test
    void anOutageWithoutALossLeavesNoDoubt() {
        start(minutely);
        setDownAt(10, true);
        setDownAt(190, false);

        passUntil(250);

        assertThat(dropped()).isEqualTo(2);
        assertThat(drops()).singleElement().asString().contains("no member ran it");
    }

    @Test
    void aMemberThatWasCutOffBeforeTheLossDoubtsTicksThatRan() {
        start(minutely);
        setDownAt(10, true);
        ScheduledJob other = start(minutely);
        passUntil(70);
        other.close();

        loseRedis(80, 130);
        passUntil(190);

        assertThat(ran).containsExactly(0L, 60L, 120L, 180L);
        assertThat(drops()).singleElement().asString().contains("Dropped tick " + zero.plusSeconds(60), DOUBT);
    }

    @Test
    void theCountDecidesNoRun() {
        ScheduledJob job = new ScheduledJob(engine(), "report", minutely).catchUp(Duration.ofHours(1));
        job.addListener(events::add);
        job.watch(tick -> ran.add(secondOf(tick)));
        runByScheduler(job, 0);

        loseRedis(10, 130);
        passUntil(170);
        assertThat(job.status().due()).contains(zero.plusSeconds(180));
        runByScheduler(job, 180);

        assertThat(ran).as("ticks that were caught up").isEmpty();
        assertThat(dropped()).isEqualTo(2);
    }

    @Test
    void aNewScheduleHasMissedNothingBeforeItsStart() {
        ScheduledJob hourly = start(Schedule.of(after -> after.isBefore(zero) ? zero : after.plusSeconds(3_600)));
        passUntil(190);
        hourly.close();
        start(minutely);

        loseRedis(200, 310);
        passUntil(370);

        assertThat(ran).containsExactly(0L, 300L, 360L);
        assertThat(dropped()).isEqualTo(1);
    }

    /** The pause ends before Redis goes, or while it is away. */
    @ParameterizedTest
    @ValueSource(ints = {140, 170})
    void ticksThatAPauseSkippedDoNotCount(int end) {
        Pauses operator = engine().pauses();
        start(minutely);
        passUntil(10);
        cluster.await(BlockingCall.begin(
                cluster.time(), () -> operator.pause("report", "maintenance", "ann", Duration.ofSeconds(end - 10))));

        loseRedis(150, 310);
        passUntil(370);

        assertThat(ran).containsExactly(0L, 300L, 360L);
        assertThat(dropped()).isEqualTo(2);
        assertThat(drops()).singleElement().asString().contains("Dropped tick " + zero.plusSeconds(180), DOUBT);
    }

    @Test
    void aPauseThatOutlastsTheLossCountsNothing() {
        Pauses operator = engine().pauses();
        start(minutely);
        passUntil(10);
        cluster.await(BlockingCall.begin(
                cluster.time(), () -> operator.pause("report", "maintenance", "ann", Duration.ofSeconds(320))));

        loseRedis(150, 250);
        passUntil(370);

        assertThat(ran).containsExactly(0L, 360L);
        assertThat(dropped()).isZero();
    }

    private Redlock engine() {
        Redlock engine = cluster.member("member-" + redis.links().size()).redlock();
        engine.pauses().start(() -> {});
        return engine;
    }

    private ScheduledJob start(Schedule schedule) {
        ScheduledJob job = new ScheduledJob(engine(), "report", schedule);
        job.addListener(events::add);
        return job.start(Runnable::run, run -> ran.add(secondOf(run.tick())));
    }

    private void runByScheduler(ScheduledJob job, int second) {
        passUntil(second);
        JobRun run = cluster.await(job.begin(zero.plusSeconds(second), job.request(), true))
                .orElseThrow();
        cluster.await(run.succeed().thenRun(run.lease()::releaseAsync));
    }

    private void loseRedis(int from, int until) {
        setDownAt(from, true);
        passUntil(until);
        redis.forget();
        setDownAt(until, false);
    }

    private void setDownAt(int second, boolean isDown) {
        passUntil(second);
        List.copyOf(redis.links()).forEach(link -> link.down(isDown));
    }

    private void passUntil(int second) {
        cluster.pass(Duration.between(now(), zero.plusSeconds(second)));
    }

    private Instant now() {
        return Instant.ofEpochMilli(cluster.time().wallMillis());
    }

    private long secondOf(Instant tick) {
        return Duration.between(zero, tick).toSeconds();
    }

    private int dropped() {
        return Collections.frequency(events, Event.DROPPED);
    }

    private List<String> drops() {
        return log.lines().stream().filter(line -> line.contains("Dropped")).toList();
    }
}
