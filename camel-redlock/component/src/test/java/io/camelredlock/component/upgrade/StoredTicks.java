// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.upgrade;

import static io.camelredlock.component.upgrade.StoredDataMember.report;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;

/** The records of two jobs: one misses a tick between the releases, and the writer's crash cuts the other off. */
final class StoredTicks implements StoredData {

    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long UNTIL_FIRST_TICK = 8_000;
    private static final long UNTIL_SECOND_TICK = 20_000;

    private final StoredDataMember member;
    private final Executor threads = Executors.newCachedThreadPool();
    private final List<Long> missed = new CopyOnWriteArrayList<>();
    private final List<Long> cutOff = new CopyOnWriteArrayList<>();
    private final CountDownLatch bothRan = new CountDownLatch(2);

    StoredTicks(StoredDataMember member) {
        this.member = member;
    }

    @Override
    public void write() throws Exception {
        CamelContext crashing = new DefaultCamelContext();
        RedlockClusterService neverStopped = member.addServiceTo(crashing);
        crashing.start();
        long first = System.currentTimeMillis() + UNTIL_FIRST_TICK;
        member.notes.setProperty("first", Long.toString(first));

        try (ScheduledJob job = start(first, neverStopped.redlock(), new CountDownLatch(1))) {
            await().atMost(PATIENCE)
                    .until(() ->
                            bothRan.getCount() == 0 && job.status().finished().isPresent());
        }
        if (!missed.equals(List.of(first))) {
            throw new IllegalStateException("The writer was too slow for its schedule, and ran " + missed);
        }
    }

    @Override
    public void read() throws Exception {
        long first = Long.parseLong(member.notes.getProperty("first"));
        long second = first + UNTIL_SECOND_TICK;
        await().atMost(PATIENCE).until(() -> System.currentTimeMillis() > second + 3_000);

        try (ScheduledJob job = start(first, member.service.redlock(), new CountDownLatch(0))) {
            bothRan.await(PATIENCE.toSeconds() / 2, TimeUnit.SECONDS);
        }
        report("missed tick", missed.equals(List.of(second)), missed);
        report("tick that a crash cut off", cutOff.equals(List.of(first)), cutOff);
    }

    /** Starts both jobs, and returns the one that misses its second tick. */
    private ScheduledJob start(long first, Redlock ofCutOffJob, CountDownLatch endOfCutOffRun) {
        new ScheduledJob(ofCutOffJob, "cutOff", firing(first, first + DAY)).start(threads, run -> {
            cutOff.add(run.tick().toEpochMilli());
            bothRan.countDown();
            endOfCutOffRun.await();
        });
        return new ScheduledJob(member.service.redlock(), "missed", firing(first, first + UNTIL_SECOND_TICK))
                .catchUp(Duration.ofHours(1))
                .start(threads, run -> {
                    missed.add(run.tick().toEpochMilli());
                    bothRan.countDown();
                });
    }

    /** Fires daily up to the first time, then at the second, and daily from there. */
    private static Schedule firing(long first, long second) {
        return Schedule.of(after -> {
            long time = after.toEpochMilli();
            long daily = time < first ? first : second;
            return Instant.ofEpochMilli(
                    time >= first && time < second ? second : daily + (Math.floorDiv(time - daily, DAY) + 1) * DAY);
        });
    }
}
