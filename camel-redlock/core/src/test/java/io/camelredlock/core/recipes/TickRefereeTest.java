// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A job that fires every two minutes meets an outage and perhaps a deployment, with default options and in virtual
 * time. No runs may overlap, and each tick must be done, or be reported as dropped or failed. The one excuse is a tick
 * of which no record can exist: Redis has lost its data, and all members that knew the job are gone.
 */
@Tag("thorough")
final class TickRefereeTest {

    private static final long INTERVAL = 120;
    private static final int TICKS = 6;
    private static final Pattern REPORT =
            Pattern.compile("(?:Dropped|The) tick (\\S+) of \\S+ (?:and (\\d+) more:|failed)|Dropped tick (\\S+) of");

    private enum Outage {
        HANG,
        RESTART,
        EMPTY_RESTART
    }

    private enum Deployment {
        NONE,
        CRASH_DURING_OUTAGE,
        STOP_AFTER_OUTAGE
    }

    @AutoClose
    private final CapturedLog log = new CapturedLog();

    private final List<Member> members = new ArrayList<>();
    private final List<Long> begun = new ArrayList<>();
    private final Set<Long> done = new TreeSet<>();
    private final List<Long> overlaps = new ArrayList<>();
    private ModelCluster cluster = new ModelCluster(1);
    private final Instant zero = now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(1));
    private final Schedule schedule = Schedule.of(after -> zero.plusSeconds(
            (Math.floorDiv(after.toEpochMilli() - zero.toEpochMilli(), INTERVAL * 1_000) + 1) * INTERVAL));
    private final String name = "report-" + System.identityHashCode(this);
    private boolean repeats;
    private boolean stopsAtLoss;
    private int workSeconds;

    static IntStream seeds() {
        return IntStream.range(0, Boolean.getBoolean("redlock.long") ? 2_000 : 100);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachTickIsDoneOrReported(int seed) {
        Random random = new Random(seed * 7_919L);
        Outage outage = Outage.values()[random.nextInt(3)];
        Deployment deployment = Deployment.values()[random.nextInt(3)];
        int count = 1 + random.nextInt(2);
        int from = (int) INTERVAL + 1 + random.nextInt((int) INTERVAL);
        int until = from + List.of(1, 15, 70, 250).get(random.nextInt(4));
        cluster = new ModelCluster(random.nextBoolean() ? 1 : 3);
        repeats = random.nextBoolean();
        stopsAtLoss = random.nextBoolean();
        workSeconds = 5 + random.nextInt(80);

        passUntil(-30);
        start(count);
        play(outage, deployment, from, until);
        passUntil((TICKS + 2) * INTERVAL);

        String plan = List.of(outage, from, until, deployment, count, repeats, stopsAtLoss, workSeconds) + " " + begun;
        Set<Long> missing = new TreeSet<>();
        IntStream.range(0, TICKS).forEach(tick -> missing.add(tick * INTERVAL));
        missing.removeAll(done);
        missing.removeAll(reported());
        if (outage == Outage.EMPTY_RESTART && deployment != Deployment.NONE) {
            missing.removeIf(tick -> isBeyondRecord(tick, deployment, from, until));
        }
        assertThat(overlaps).as("overlaps in %s", plan).isEmpty();
        assertThat(missing).as("ticks lost in silence in %s", plan).isEmpty();
        if (!repeats) {
            assertThat(begun).as("repeats in %s", plan).doesNotHaveDuplicates();
        }
    }

    /** A member that stops can write its run again while that tick is the latest. One that crashes cannot. */
    private boolean isBeyondRecord(long tick, Deployment deployment, int from, int until) {
        boolean isLatest = tick + INTERVAL > until + 5;
        boolean isWrittenAgain = begun.contains(tick) && isLatest && deployment == Deployment.STOP_AFTER_OUTAGE;
        return tick + INTERVAL > from && tick <= until + 5 && !isWrittenAgain;
    }

    private void play(Outage outage, Deployment deployment, int from, int until) {
        int count = members.size();
        passUntil(from);
        links().forEach(outage == Outage.HANG ? ModelNode::freeze : link -> link.down(true));
        passUntil(until);
        if (deployment == Deployment.CRASH_DURING_OUTAGE) {
            List.copyOf(members).forEach(Member::crash);
        }
        if (outage != Outage.HANG) {
            cluster.servers().forEach(outage == Outage.RESTART ? ModelServer::restart : ModelServer::forget);
        }
        links().forEach(outage == Outage.HANG ? ModelNode::thaw : link -> link.down(false));
        if (deployment == Deployment.STOP_AFTER_OUTAGE) {
            passUntil(until + 5);
            List.copyOf(members).forEach(Member::stop);
        }
        start(count - members.size());
    }

    private Set<Long> reported() {
        Set<Long> ticks = new TreeSet<>();
        for (String line : log.lines()) {
            Matcher report = REPORT.matcher(line);
            if (line.contains(name) && !line.contains("gives up") && report.find()) {
                long first = secondOf(Instant.parse(report.group(report.group(1) == null ? 3 : 1)));
                int more = report.group(2) == null ? 0 : Integer.parseInt(report.group(2));
                IntStream.rangeClosed(0, more).forEach(later -> ticks.add(first + later * INTERVAL));
            }
        }
        return ticks;
    }

    private void start(int count) {
        IntStream.range(0, count).forEach(number -> members.add(new Member()));
    }

    private List<ModelNode> links() {
        return members.stream().flatMap(member -> member.own.links().stream()).toList();
    }

    private void passUntil(long second) {
        cluster.pass(Duration.between(now(), zero.plusSeconds(second)));
    }

    private Instant now() {
        return Instant.ofEpochMilli(cluster.time().wallMillis());
    }

    private long secondOf(Instant tick) {
        return Duration.between(zero, tick).toSeconds();
    }

    /** Works in steps of a second, as the route of an adapter would. */
    @SuppressWarnings("FutureReturnValueIgnored") // the referee judges the outcome
    private final class Member {

        final ModelCluster.Member own = cluster.member("member", RedlockOptions.builder());
        final ScheduledJob job = new ScheduledJob(own.redlock(), name, schedule).repeat(repeats);
        final List<JobRun> runs = new ArrayList<>();
        boolean isGone;

        Member() {
            job.watch(this::fire);
            fireNext();
        }

        private void fireNext() {
            Instant tick = schedule.next(now()).orElseThrow();
            after(Duration.between(now(), tick), () -> {
                fire(tick);
                fireNext();
            });
        }

        private boolean fire(Instant tick) {
            if (!isGone) {
                job.begin(tick, job.request(), true).thenAccept(turn -> turn.ifPresent(this::begin));
            }
            return true;
        }

        private void begin(JobRun run) {
            if (isGone) {
                run.giveBack().thenRun(run.lease()::releaseAsync);
                return;
            }
            if (members.stream().anyMatch(member -> !member.runs.isEmpty())) {
                overlaps.add(secondOf(run.tick()));
            }
            begun.add(secondOf(run.tick()));
            runs.add(run);
            run.keepOthersOut();
            work(run, workSeconds);
        }

        private void work(JobRun run, int secondsLeft) {
            if (secondsLeft == 0) {
                runs.remove(run);
                done.add(secondOf(run.tick()));
                run.succeed().thenRun(run.lease()::releaseAsync);
            } else if (stopsAtLoss && run.loss().isPresent()) {
                runs.remove(run);
                run.cutOff("it lost its lock").thenRun(run.lease()::releaseAsync);
            } else {
                after(Duration.ofSeconds(1), () -> work(run, secondsLeft - 1));
            }
        }

        private void after(Duration delay, Runnable step) {
            cluster.time().schedule(() -> runUnlessGone(step), delay.toNanos());
        }

        private void runUnlessGone(Runnable step) {
            if (!isGone) {
                step.run();
            }
        }

        void stop() {
            isGone = true;
            runs.forEach(run ->
                    cluster.await(run.cutOff("it stops").thenRun(run.lease()::releaseAsync), Duration.ofMinutes(1)));
            runs.clear();
            crash();
        }

        void crash() {
            isGone = true;
            own.links().forEach(link -> link.down(true));
            members.remove(this);
        }
    }
}
