// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.shapes.ShapeCase.Ending;
import io.camelredlock.core.LeaseReport;
import io.camelredlock.core.Redlock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.RollbackExchangeException;

/** Does the work of one case, records what happened to it, and judges that. Thread-safe. */
final class Ledger {

    static final String NAME = "name";

    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("shapes.patience", 90));

    private final ShapeCase played;
    private final List<Redlock> members;
    private final AtomicInteger attempts = new AtomicInteger();
    private final AtomicInteger effects = new AtomicInteger();
    private final List<String> faults = new CopyOnWriteArrayList<>();

    Ledger(ShapeCase played, List<Redlock> members) {
        this.played = played;
        this.members = members;
    }

    /** The step before the effect. Only the first attempt meets the ending of the case. */
    void work(Exchange exchange) throws Exception {
        // A member that waits on all permits may win a spare one for a moment, so only the exchange's own one counts.
        List<LeaseReport> leases = leases().stream()
                .filter(held -> played.feature() != Feature.PERMITS
                        || held.lease().equals(exchange.getProperty(RedlockConstants.LEASE)))
                .toList();
        boolean isFirst = attempts.incrementAndGet() == 1;
        if (leases.size() != 1) {
            faults.add("the work ran under " + leases.size() + " leases");
            return;
        }
        if (played.feature() != Feature.REPOSITORY
                && !exchange.getMessage().getHeader(RedlockConstants.ACQUIRED, false, Boolean.class)) {
            faults.add("the header denies a lock that is held");
        }
        switch (isFirst ? played.ending() : Ending.SUCCESS) {
            case SUCCESS -> {}
            case EXCEPTION -> throw new IllegalStateException("the work failed");
            case ERROR -> throw new StackOverflowError("the work failed");
            case ROLLBACK -> {
                exchange.setRollbackOnly(true);
                throw new RollbackExchangeException(exchange);
            }
            case LOST_LEASE -> {
                members.get(1).forceRelease(leases.get(0).resources().get(0));
                until(
                        "the holder notices its loss",
                        () -> !leases.get(0).lease().isValid());
            }
        }
    }

    void effect() {
        effects.incrementAndGet();
    }

    /** Delivers the work to one member and then to the other, and returns the broken promises. */
    List<String> judge(Consumer<Integer> deliverTo) {
        deliverTo.accept(0);
        until("the work runs", () -> attempts.get() > 0);
        awaitEnd();
        int first = effects.get();
        int tried = attempts.get();
        if (first != (played.ending() == Ending.SUCCESS || tried > 1 ? 1 : 0)) {
            faults.add(first + " effects after " + tried + " attempts on the first member");
        }
        boolean runsAgain = runsAgain(first > 0);
        deliverTo.accept(1);
        if (runsAgain) {
            until("work that is not done runs again", () -> effects.get() > first);
        }
        awaitEnd();
        if (effects.get() > first + (runsAgain ? 1 : 0)) {
            faults.add("finished work ran again");
        }
        return List.copyOf(faults);
    }

    /** A tick that has thrown counts as failed, and no member repeats it. */
    private boolean runsAgain(boolean isDone) {
        return switch (played.feature()) {
            case LOCK, POLICY, PERMITS -> true;
            case REPOSITORY -> !isDone;
            case TICK -> !isDone && played.ending() == Ending.LOST_LEASE;
        };
    }

    private void awaitEnd() {
        until("nothing stays held", () -> leases().isEmpty());
    }

    private List<LeaseReport> leases() {
        return members.stream()
                .flatMap(member -> member.admin().leases().stream())
                .filter(lease -> lease.resources().get(0).name().contains(played.name()))
                .toList();
    }

    private static void until(String promise, Callable<Boolean> kept) {
        await(promise)
                .dontCatchUncaughtExceptions()
                .pollInSameThread()
                .atMost(PATIENCE)
                .until(kept);
    }
}
