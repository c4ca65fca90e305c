// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import static io.camelredlock.core.harness.Patience.PATIENCE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The outside world of one hand-over. It hands out numbered items from its saved position, and records what each member
 * does. It knows nothing of leases, and refuses nothing. Thread-safe.
 */
final class Partner {

    /**
     * What a member does with the partner. An acknowledgement takes longest, so that a wait for the close does not
     * cover it.
     */
    enum Act {
        OPEN(200),
        READ(0),
        WORK(150),
        ACKNOWLEDGE(500),
        SAVE_POSITION(100),
        CLOSE(200);

        private final Duration length;

        Act(int millis) {
            length = Duration.ofMillis(millis);
        }
    }

    enum Fault {
        TWO_AT_ONCE,
        DONE_TWICE,
        LOST
    }

    private record Entry(Duration time, String member, Act act, int item, boolean isEnd) {
        @Override
        public String toString() {
            return time.toMillis() + " ms: " + member + (isEnd ? " ends " : " begins ") + act
                    + (item == NO_ITEM ? "" : " " + item);
        }
    }

    private static final int NO_ITEM = -1;

    private final long startNanos = System.nanoTime();
    private final List<Entry> entries = new ArrayList<>();
    private final Map<Act, CompletableFuture<Void>> awaited = new ConcurrentHashMap<>();
    private final AtomicInteger position = new AtomicInteger();
    private volatile int lastItem = Integer.MAX_VALUE;

    void perform(String member, Act act) {
        perform(member, act, NO_ITEM);
    }

    /** Takes the time of the act. */
    void perform(String member, Act act, int item) {
        record(member, act, item, false);
        Optional.ofNullable(awaited.remove(act)).ifPresent(begun -> begun.complete(null));
        pass(act.length);
        record(member, act, item, true);
    }

    /** Lets time pass. Like a call on a socket, it goes on after an interrupt. */
    static void pass(Duration time) {
        if (!time.isZero()) {
            new CompletableFuture<Duration>()
                    .completeOnTimeout(time, time.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    private synchronized void record(String member, Act act, int item, boolean isEnd) {
        entries.add(new Entry(Duration.ofNanos(System.nanoTime() - startNanos), member, act, item, isEnd));
    }

    /** The item that a new reader gets first. */
    int position() {
        return position.get();
    }

    /** Returns whether this has moved the position, which never goes back. */
    boolean advanceTo(int item) {
        return position.getAndAccumulate(item, Math::max) < item;
    }

    /** Returns whether this was the first acknowledgement of the item. */
    boolean acknowledge(String member, int item) {
        perform(member, Act.ACKNOWLEDGE, item);
        return advanceTo(item + 1);
    }

    boolean has(int item) {
        return item <= lastItem;
    }

    /** Hands out no items but those that have been read. */
    void runDry() {
        lastItem = ended(Act.READ).mapToInt(Entry::item).max().orElseThrow();
    }

    /** Returns as soon as a member begins that act. */
    void awaitNext(Act act) throws Exception {
        next(act).get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Completes on the thread that next begins that act. */
    CompletableFuture<Void> next(Act act) {
        return awaited.computeIfAbsent(act, first -> new CompletableFuture<>());
    }

    boolean hasSeen(String member, Act act) {
        return ended(act).anyMatch(entry -> entry.member.equals(member));
    }

    boolean isQuiet() {
        return entries().mapToInt(entry -> entry.isEnd ? -1 : 1).sum() == 0;
    }

    /** The time from the last read of one member to the first act of the other. */
    Duration pauseBetween(String old, String next) {
        Entry last = ended(Act.READ)
                .filter(entry -> entry.member.equals(old))
                .reduce((earlier, later) -> later)
                .orElseThrow();
        return since(next).findFirst().orElseThrow().time.minus(last.time);
    }

    /** Judges one hand-over. Call it when both members have stopped. */
    Set<Fault> faults(String old, String next) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        boolean staysConnected = hasSeen(old, Act.OPEN) && !hasSeen(old, Act.CLOSE);
        if (staysConnected || since(next).anyMatch(entry -> entry.member.equals(old))) {
            faults.add(Fault.TWO_AT_ONCE);
        }
        List<Integer> done = ended(Act.WORK).map(Entry::item).toList();
        if (Set.copyOf(done).size() < done.size()) {
            faults.add(Fault.DONE_TWICE);
        }
        if (ended(Act.READ).anyMatch(read -> read.member.equals(old) && !done.contains(read.item))) {
            faults.add(Fault.LOST);
        }
        return faults;
    }

    private Stream<Entry> since(String member) {
        return entries().dropWhile(entry -> !entry.member.equals(member));
    }

    private Stream<Entry> ended(Act act) {
        return entries().filter(entry -> entry.act == act && entry.isEnd);
    }

    private synchronized Stream<Entry> entries() {
        return List.copyOf(entries).stream();
    }

    @Override
    public String toString() {
        return entries()
                .filter(entry -> entry.isEnd || entry.act != Act.READ)
                .map(Entry::toString)
                .collect(Collectors.joining("\n"));
    }
}
