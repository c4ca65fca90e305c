// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.entries;

import static io.camelredlock.core.harness.Patience.PATIENCE;

import io.camelredlock.core.QuorumUnreachableException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.camel.Exchange;

/**
 * One run of a case. The holder and each entrant change a plain counter, and linger in the change so that they meet if
 * they can.
 */
final class Trial {

    static final String HEADER = "trial";

    /** The timeout of an entrant that the manual keeps out. */
    static final Duration SHORT = Duration.ofMillis(200);

    /** The timeout where one entrant gets in and the other does not. */
    static final Duration MEDIUM = Duration.ofSeconds(5);

    private static final Duration LINGER = Duration.ofMillis(200);

    /** What a control breaks on purpose. */
    enum Defect {
        NONE,
        HOLDER_LOCKS_ANOTHER_NAME,
        ENTRANT_CRASHES
    }

    final EntryCase cell;
    final Defect defect;
    final String name = UUID.randomUUID().toString();
    final List<String> faults = new CopyOnWriteArrayList<>();

    private final Predicate<String> hasLeftFirstMember;
    private final AtomicInteger inside = new AtomicInteger();
    private final AtomicInteger changes = new AtomicInteger();
    private final AtomicInteger entered = new AtomicInteger();
    private final Object unaskedWork = new Object();
    private final AtomicInteger arrived = new AtomicInteger();
    private final AtomicInteger unanswered = new AtomicInteger();
    private final List<String> refusals = new CopyOnWriteArrayList<>();
    private final CountDownLatch met = new CountDownLatch(1);
    private final CountDownLatch holderWentOn = new CountDownLatch(1);
    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch holderEnded = new CountDownLatch(1);
    private final CountDownLatch secondMemberLeft = new CountDownLatch(1);
    private final CountDownLatch left;
    private volatile int changesBeforeSecondMember;
    private volatile int counter;
    private volatile boolean missedStart;

    Trial(EntryCase cell, Defect defect, Predicate<String> hasLeftFirstMember) {
        this.hasLeftFirstMember = hasLeftFirstMember;
        this.defect = defect;
        this.cell = cell;
        this.left = new CountDownLatch(cell.leaving().entrants);
    }

    static Trial of(Exchange exchange) {
        return exchange.getMessage().getHeader(HEADER, Trial.class);
    }

    String nameOfHolder() {
        return defect == Defect.HOLDER_LOCKS_ANOTHER_NAME ? "not-" + name : name;
    }

    Duration timeout() {
        return cell.entries() == 0 ? SHORT : cell.entries() < cell.leaving().entrants ? MEDIUM : PATIENCE;
    }

    /** The holder's work after it has sent the entrant off. */
    void goOn() throws InterruptedException {
        if (holderWentOn.getCount() == 0) {
            return;
        }
        missedStart = cell.leaving().wait == Leaving.Wait.UNTIL_TIMEOUT && arrived.get() < cell.leaving().entrants;
        change(() -> {
            holderWentOn.countDown();
            if (cell.entering() == Entering.UNASKED_FIRST && !missedStart) {
                await(left, "the work has not ended");
                lingerUnderLock();
            } else if (!cell.leaving().isAwaited() && !missedStart) {
                await(asked, "no entrant has asked");
                linger();
            }
        });
    }

    /**
     * The work of the caller's transaction after the route has returned. An entrant may run beside it, but no other
     * member.
     */
    void beforeCommit() throws InterruptedException {
        if (!cell.entering().asks()) {
            change(this::lingerUnderLock);
        }
    }

    void endHolder() {
        holderEnded.countDown();
    }

    /** Such work may run beside the holder, so it leaves the counter alone until that has ended. */
    void workUnasked() throws InterruptedException {
        entered.incrementAndGet();
        if (cell.entering() == Entering.UNASKED_LAST) {
            await(holderEnded, "the holder has not ended");
            // Queued exchanges that do not ask for the lock may run side by side. Each must still find it held.
            synchronized (unaskedWork) {
                change(this::lingerUnderLock);
            }
        }
    }

    /** The work of the second member, which must come after all other changes. */
    boolean workOnSecondMember() throws InterruptedException {
        changesBeforeSecondMember = changes.get();
        change(defect == Defect.NONE ? () -> {} : this::linger);
        secondMemberLeft.countDown();
        return true;
    }

    void awaitSecondMember() throws InterruptedException {
        await(secondMemberLeft, "the second member has not got the lock");
        if (changesBeforeSecondMember != changes.get() - 1) {
            faults.add("the second member came too early");
        }
    }

    /** Whether the machine was so slow that the time-out came before an entrant began. Camel may then drop it. */
    boolean hasMissedStart() {
        return missedStart;
    }

    void arrive() throws InterruptedException {
        arrived.incrementAndGet();
        if (cell.leaving().wait == Leaving.Wait.UNTIL_TIMEOUT) {
            await(holderWentOn, "the holder has not timed out");
        }
        asked.countDown();
    }

    boolean work() throws InterruptedException {
        entered.incrementAndGet();
        change(() -> {
            if (cell.leaving().wait != Leaving.Wait.ON_SAME_THREAD) {
                linger();
            }
        });
        return true;
    }

    void refused(Exception why) {
        refusals.add(why.toString());
        if (!cell.isRefusal(why)) {
            unanswered.addAndGet(why instanceof QuorumUnreachableException ? 1 : 0);
            faults.add("an exception that is no refusal: " + why);
        }
    }

    /**
     * Whether the only fault is that a busy machine has kept Redis from answering within an entrant's short timeout.
     */
    boolean lacksOnlyAnswers() {
        return !faults.isEmpty() && faults.size() == unanswered.get();
    }

    void leave() {
        left.countDown();
    }

    void awaitEntrants() throws InterruptedException {
        if (!left.await(PATIENCE.toMillis() * 2, TimeUnit.MILLISECONDS)) {
            faults.add("an entrant has not ended");
        }
    }

    void addVerdict() {
        if (met.getCount() == 0) {
            faults.add("overlap");
        }
        if (counter != changes.get()) {
            faults.add("lost update");
        }
        if (entered.get() > cell.entries()) {
            faults.add("an entry that the manual rules out");
        }
        if (entered.get() < cell.entries()) {
            faults.add("a wait or refusal that the manual does not list: " + refusals);
        }
    }

    private interface Pause {
        void run() throws InterruptedException;
    }

    private void change(Pause pause) throws InterruptedException {
        int read = counter;
        if (inside.incrementAndGet() > 1) {
            met.countDown();
        }
        try {
            pause.run();
            counter = read + 1;
            changes.incrementAndGet();
        } finally {
            inside.decrementAndGet();
        }
    }

    /**
     * Asks Redis too, because on a busy machine the second member may be too slow to use a lock that has ended early.
     */
    private void lingerUnderLock() throws InterruptedException {
        linger();
        if (hasLeftFirstMember.test(name)) {
            faults.add("the lock has ended before its work");
        }
    }

    private void linger() throws InterruptedException {
        var _ = met.await(
                (defect == Defect.HOLDER_LOCKS_ANOTHER_NAME ? PATIENCE : LINGER).toMillis(), TimeUnit.MILLISECONDS);
    }

    private void await(CountDownLatch event, String otherwise) throws InterruptedException {
        if (!event.await(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
            faults.add(otherwise);
        }
    }
}
