// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.shapes.Effects.Effect;
import io.camelredlock.component.shapes.Shape.Trait;
import io.camelredlock.component.shapes.ShapeCase.Ending;
import io.camelredlock.core.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.camel.Exchange;
import org.apache.camel.Message;
import org.apache.camel.RollbackExchangeException;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The steps that do the work of one case, and the record of what they saw. Thread-safe. */
final class Ledger {

    /** The header with the number of the delivery. */
    static final String DELIVERY = "delivery";

    static final String PART = "part";

    /** The first member gets the message, the second gets it while the first works, and again when all is over. */
    static final int FIRST = 0;

    static final int RIVAL = 1;
    static final int LAST = 2;

    final ShapeCase played;
    final List<String> faults = new CopyOnWriteArrayList<>();
    final CountDownLatch workMayEnd = new CountDownLatch(1);
    final AtomicBoolean hasRolledBackLate = new AtomicBoolean();

    /** The grant of the first attempt at the critical part, once that has begun. */
    volatile @Nullable Grant blocked;

    /** Whether the first member's lease may have ended, so that it is no fault if its work overlaps with another's. */
    volatile BooleanSupplier mayOverlap = () -> false;

    volatile boolean endedBeforeCommit;
    volatile boolean wroteOutsideTransaction;

    private final Round round;
    private final Set<Effect> begun = ConcurrentHashMap.newKeySet();
    private final List<Effect> working = new CopyOnWriteArrayList<>();
    private final AtomicIntegerArray detached = new AtomicIntegerArray(LAST + 1);

    /** The lease or the term of leadership that an exchange works under. */
    record Grant(@Nullable Lease lease, BooleanSupplier valid, Supplier<Duration> remaining) {

        boolean isValid() {
            return valid.getAsBoolean();
        }
    }

    Ledger(ShapeCase played, Round round) {
        this.played = played;
        this.round = round;
    }

    static int deliveryOf(Exchange exchange) {
        return exchange.getMessage().getHeader(DELIVERY, Integer.class);
    }

    private static Effect effectOf(Exchange exchange) {
        return new Effect(deliveryOf(exchange), exchange.getMessage().getHeader(PART, String.class));
    }

    /** The step before the effect. The first attempt at the critical part waits here, and then meets the ending. */
    void work(Exchange exchange) throws Exception {
        Effect attempt = effectOf(exchange);
        Grant grant = grantOf(exchange);
        check(grant.isValid() || mayMissItsLoss(attempt), attempt + " began without a lease");
        checkHeaders(exchange.getMessage(), grant);
        working.add(attempt);
        try {
            working.forEach(
                    other -> check(!excludes(other, attempt), attempt + " began while " + other + " was running"));
            if (begun.add(attempt) && attempt.equals(new Effect(FIRST, played.critical()))) {
                blocked = grant;
                workMayEnd.await();
                meetEnding(exchange);
            }
        } finally {
            working.remove(attempt);
        }
    }

    private void meetEnding(Exchange exchange) throws RollbackExchangeException {
        if (played.ending() == Ending.EXCEPTION) {
            throw new IllegalStateException("the work failed");
        }
        if (played.ending() == Ending.ERROR) {
            throw new StackOverflowError("the work failed");
        }
        if (played.ending() == Ending.ROLLBACK && !played.rollsBackLate()) {
            exchange.setRollbackOnly(true);
            throw new RollbackExchangeException(exchange);
        }
    }

    /** The referee holds one of the two permits of the critical part, and none of the others. */
    private boolean excludes(Effect running, Effect attempt) {
        String resource = played.resource(attempt.part());
        return running.delivery() != attempt.delivery()
                && played.resource(running.part()).equals(resource)
                && (played.feature() != Feature.PERMITS || resource.equals(played.resource(played.critical())))
                && !mayOverlap.getAsBoolean();
    }

    /** A step cannot be stopped once it has begun, and a leader finishes its running exchanges even after a loss. */
    private boolean mayMissItsLoss(Effect attempt) {
        boolean isRunning = played.feature() == Feature.MASTER
                || played.ending() == Ending.FORCED_STOP
                || (played.shape().has(Trait.PARALLEL) && !attempt.part().equals(played.critical()));
        return attempt.delivery() == FIRST && played.ending().endsTheLease() && isRunning;
    }

    private Grant grantOf(Exchange exchange) {
        if (played.feature() == Feature.MASTER) {
            long token = exchange.getProperty(RedlockConstants.FENCING_TOKEN, 0L, Long.class);
            Member member = round.memberOf(deliveryOf(exchange));
            return new Grant(
                    null, () -> member.view(played).fencingToken().orElse(-1) == token, member.view(played)::remaining);
        }
        Lease lease = exchange.getProperty(RedlockConstants.LEASE, Lease.class);
        String resource = played.resource(effectOf(exchange).part());
        return new Grant(
                lease,
                () -> lease != null
                        && lease.isValid()
                        && lease.resources().get(0).contains(resource),
                () -> lease == null ? Duration.ZERO : lease.remaining());
    }

    private void checkHeaders(Message message, Grant grant) {
        Lease lease = grant.lease();
        if (lease != null) {
            Long token = played.feature() == Feature.PERMITS ? null : lease.fencingToken();
            check(
                    Objects.equals(token, message.getHeader(RedlockConstants.FENCING_TOKEN)),
                    "the header has another fencing token than the lease");
            check(
                    played.feature() == Feature.REPOSITORY
                            || message.getHeader(RedlockConstants.ACQUIRED, false, Boolean.class),
                    "the header denies a lock that is held");
        }
    }

    /** The step that writes the effect. */
    void effect(Exchange exchange) {
        Effect effect = effectOf(exchange);
        Grant grant = grantOf(exchange);
        check(grant.isValid() || mayMissItsLoss(effect), effect + " was written without a lease");
        boolean mustLast = !(effect.delivery() == FIRST && played.ending().endsTheLease())
                && !(played.feature() == Feature.MASTER && played.inside());
        boolean isTransacted = round.effects.write(played, effect, () -> {
            if (mustLast && !grant.isValid()) {
                endedBeforeCommit = true;
            }
        });
        if (!isTransacted) {
            wroteOutsideTransaction = true;
            check(!played.shape().has(Trait.TRANSACTION), effect + " has left the thread of its transaction");
        }
    }

    /** The last step of a transaction. */
    void beforeCommit(Exchange exchange) {
        if (played.rollsBackLate() && deliveryOf(exchange) == FIRST && !hasRolledBackLate.getAndSet(true)) {
            exchange.setRollbackOnly(true);
        }
    }

    /** The step before a copy that its original does not wait for. */
    void detach(Exchange exchange) {
        detached.incrementAndGet(deliveryOf(exchange));
    }

    void rejoin(int delivery) {
        detached.decrementAndGet(delivery);
    }

    /** The first step of a consumer whose broker delivers a message again after a rollback. */
    void rejoinAtCommit(Exchange exchange) {
        int delivery = deliveryOf(exchange);
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                rejoin(delivery);
            }
        });
    }

    boolean hasRunningCopies(int delivery) {
        return detached.get(delivery) > 0;
    }

    /** Whether the critical part waits, and all parts that do not come after it have begun. */
    boolean isBlocked() {
        return blocked != null
                && (!played.shape().has(Trait.PARALLEL)
                        || played.parts().stream().allMatch(part -> begun.contains(new Effect(FIRST, part))));
    }

    void check(boolean kept, String fault) {
        if (!kept) {
            faults.add(fault);
        }
    }
}
