// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import io.camelredlock.testkit.JvmProcess;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Starts {@link TickingJvm}s and collects what they report. Thread-safe. */
final class TickingMembers implements AutoCloseable {

    private static final Pattern DROPPED_FAST = Pattern.compile("Dropped tick (\\S+) of 'fast'(?: and (\\d+) more)?");

    final List<Member> members = new CopyOnWriteArrayList<>();
    final Set<Long> droppedFast = ConcurrentHashMap.newKeySet();

    private final List<Run> runs = new CopyOnWriteArrayList<>();
    private final String nodes;

    TickingMembers(String nodes) {
        this.nodes = nodes;
    }

    void add() {
        members.add(new Member());
    }

    /** The runs of a schedule, in the order in which they began. */
    List<Run> runs(String schedule) {
        return runs.stream()
                .filter(run -> run.schedule.equals(schedule))
                .sorted((one, other) -> Long.compare(one.began, other.began))
                .toList();
    }

    boolean isFinished(String schedule, long tick) {
        return runs(schedule).stream().anyMatch(run -> run.tick == tick && run.ended != null);
    }

    @Override
    public void close() {
        members.forEach(member -> member.process.close());
    }

    /** One member's attempt at one tick. Times are monotonic nanoseconds. */
    static final class Run {

        final Member member;
        final String schedule;
        final long tick;
        final long began;
        volatile @Nullable Long ended;
        volatile boolean lost;

        Run(Member member, String[] words) {
            this.member = member;
            this.schedule = words[1];
            this.tick = Long.parseLong(words[2]);
            this.began = Long.parseLong(words[3]);
        }

        /** A killed member loses the lease of its last run, even if it has just reported the end. */
        boolean hasLostItsLease() {
            return lost || (member.killed != null && member.killed - began < TickingJvm.TTL.toNanos());
        }

        /** Whether the run ended after the other had begun, although its member was never frozen meanwhile. */
        boolean overlapsWithoutExcuse(Run later) {
            Long end = ended;
            return end != null
                    && end > later.began
                    && member.freezes.stream().noneMatch(time -> time > began && time < end);
        }

        @Override
        public String toString() {
            return schedule + " " + Instant.ofEpochMilli(tick) + " on " + member.process;
        }
    }

    /** One JVM. */
    final class Member {

        final AtomicLong droppedInLog = new AtomicLong();
        final List<Long> freezes = new CopyOnWriteArrayList<>();
        final AtomicLong droppedCount = new AtomicLong();
        final JvmProcess process = JvmProcess.of(TickingJvm.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx96m")
                .jvmOptions("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn")
                .arguments(nodes)
                .onLine(this::said)
                .onErrorLine(this::logged)
                .start();
        volatile boolean up;
        volatile @Nullable Long killed;

        /** Returns the time of the kill. */
        long kill() {
            long now = System.nanoTime();
            killed = now;
            process.kill();
            return now;
        }

        void freeze() {
            process.freeze();
            freezes.add(System.nanoTime());
        }

        private void said(String line) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "up" -> up = true;
                case "begins" -> runs.add(new Run(this, words));
                case "ends" -> last(words).ended = Long.valueOf(words[3]);
                case "loses" -> last(words).lost = true;
                case "counted" -> droppedCount.accumulateAndGet(Long.parseLong(words[1]), Math::max);
                default -> logged(line);
            }
        }

        private Run last(String[] words) {
            return runs(words[1]).stream()
                    .filter(run -> run.member == this && run.tick == Long.parseLong(words[2]))
                    .reduce((earlier, later) -> later)
                    .orElseThrow();
        }

        private void logged(String line) {
            System.err.println(Instant.now() + " " + line);
            Matcher dropped = DROPPED_FAST.matcher(line);
            if (dropped.find()) {
                long first = Instant.parse(dropped.group(1)).toEpochMilli();
                int more = dropped.group(2) == null ? 0 : Integer.parseInt(dropped.group(2));
                for (int number = 0; number <= more; number++) {
                    droppedFast.add(first + number * TickingJvm.FAST_MILLIS);
                }
                droppedInLog.addAndGet(1L + more);
            }
        }
    }
}
