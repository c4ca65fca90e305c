// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Tells a poll which listed files are finished, without a round trip for each. It never grants a key. Thread-safe.
 *
 * <p>A file is finished if Redis has a <i>mark</i> for its key. An answer of Redis holds until the end of its period,
 * which lasts ten seconds. Camel asks for one file at a time, but for the same files in each poll. So at the first
 * outdated key, the cache reads in one batch all keys that followed it last time. Those reads renew and repair the
 * marks, and a file that has left the folder drops out after one poll. Keys that this member has never seen are read
 * singly, until there are enough of them to pay for a look at the whole folder.
 */
final class FinishedKeyCache {

    /** The folder that asks. */
    interface Folder {

        /** Whether finished files stay in it. */
        boolean keepsFiles();

        /** Whether each poll asks for all files, and not just until it has found enough new ones. */
        boolean listsAll();

        /** Returns the keys for which a poll will probably ask. */
        List<String> keys();
    }

    /** The marks of the repository. */
    interface Store {

        /** Throws if Redis does not answer. */
        boolean isDone(String key);

        /** Leaves out the keys for which Redis does not answer. */
        Map<String, OptionalLong> readAll(List<String> keys);
    }

    static final Duration PERIOD = Duration.ofSeconds(10);

    /** A key for which no poll has asked in this many periods is dropped. */
    static final int IDLE_PERIODS = 60;

    private static final int FILES_PER_SINGLE_READ = 200;
    private static final long NEVER = -1;
    private static final long USED_UP = -2;

    /** The time for which an answer of Redis is reused. Periods are numbered, and pass only while polls ask. */
    private record Period(long number, long startNanos) {}

    /**
     * The last answer of Redis for a key.
     *
     * @param readIn the number of the period in which Redis was asked
     * @param turn orders the keys by when a poll last asked for them
     */
    private record Known(boolean isDone, long readIn, Period askedIn, long turn) {}

    private final Store store;
    private final LongSupplier clock;
    private final long retentionNanos;
    private final Map<String, Known> known = new ConcurrentHashMap<>();
    private final AtomicLong turns = new AtomicLong();
    private final AtomicInteger singleReadsLeft = new AtomicInteger(1);
    private volatile boolean keepsFiles;
    private volatile boolean isAnswering = true;

    @GuardedBy("this")
    private Period period = new Period(0, 0);

    FinishedKeyCache(Store store, LongSupplier clock, long retentionMillis) {
        this.store = store;
        this.clock = clock;
        this.retentionNanos = TimeUnit.MILLISECONDS.toNanos(retentionMillis);
    }

    /** Whether the file with this key is finished. Throws if Redis must be asked and does not answer. */
    boolean isDone(String key, Folder folder) {
        keepsFiles = folder.keepsFiles();
        Period now = currentPeriod();
        Known answer = known.get(key);
        if (answer != null && answer.readIn() != now.number() && isAnswering) {
            read(outdatedFrom(answer.turn(), now), now, folder);
            answer = known.get(key);
        }
        boolean done =
                (answer != null && answer.readIn() == now.number()) ? answer.isDone() : readSingly(key, now, folder);
        // Another member may finish the file at any time, so "not done" serves only one poll.
        note(key, new Known(done, done ? now.number() : USED_UP, now, turns.incrementAndGet()), folder);
        return done;
    }

    private boolean readSingly(String key, Period now, Folder folder) {
        boolean done = store.isDone(key);
        isAnswering = true;
        if ((done || folder.listsAll()) && singleReadsLeft.decrementAndGet() == 0) {
            List<String> listed = folder.keys();
            singleReadsLeft.set(1 + listed.size() / FILES_PER_SINGLE_READ);
            read(
                    listed.stream()
                            .filter(other -> !other.equals(key) && !known.containsKey(other))
                            .toList(),
                    now,
                    folder);
        }
        return done;
    }

    private List<String> outdatedFrom(long turn, Period now) {
        List<String> outdated = new ArrayList<>();
        known.forEach((key, answer) -> {
            if (answer.readIn() == NEVER || (answer.readIn() != now.number() && answer.turn() >= turn)) {
                outdated.add(key);
            }
        });
        return outdated;
    }

    private void read(List<String> keys, Period now, Folder folder) {
        Map<String, OptionalLong> marks = store.readAll(keys);
        isAnswering = keys.isEmpty() || !marks.isEmpty();
        Known unasked = new Known(false, NEVER, now, turns.incrementAndGet());
        marks.forEach((key, mark) -> {
            Known before = known.getOrDefault(key, unasked);
            note(key, new Known(mark.isPresent(), now.number(), before.askedIn(), before.turn()), folder);
        });
    }

    /**
     * Remembers the answer. It keeps "not done" only for a folder whose polls ask for all files, because a poll that
     * stops early would reach a new file only later, when the answer is old.
     */
    private void note(String key, Known answer, Folder folder) {
        if (answer.isDone() || folder.listsAll()) {
            known.put(key, answer);
        } else {
            known.remove(key);
        }
    }

    /** Reports that this member has finished a file. The next poll still asks Redis, but for all such files at once. */
    void finished(String key) {
        if (keepsFiles) {
            known.put(key, new Known(false, NEVER, currentPeriod(), turns.incrementAndGet()));
        } else {
            known.remove(key);
        }
    }

    /**
     * Returns the present period, and begins a new one when it is over. A short retention shortens the period, because
     * only a read renews a mark on Redis.
     */
    private synchronized Period currentPeriod() {
        long now = clock.getAsLong();
        if (period.number() == 0 || now - period.startNanos() >= Math.min(PERIOD.toNanos(), retentionNanos / 8)) {
            outdate();
        }
        return period;
    }

    /** Begins a new period, so that no earlier answer counts. */
    synchronized void outdate() {
        Period next = new Period(period.number() + 1, clock.getAsLong());
        period = next;
        known.values().removeIf(answer -> isIdle(answer.askedIn(), next));
    }

    /**
     * Whether polls have stopped asking for a key, so that it can be dropped. It needs both many periods and a long
     * time: time alone would drop the keys of rare polls, and periods alone pass quickly when an operator forgets keys.
     */
    private boolean isIdle(Period asked, Period now) {
        long nanos = now.startNanos() - asked.startNanos();
        return nanos > retentionNanos
                || (now.number() - asked.number() > IDLE_PERIODS && nanos > IDLE_PERIODS * PERIOD.toNanos());
    }

    int size() {
        return known.size();
    }
}
