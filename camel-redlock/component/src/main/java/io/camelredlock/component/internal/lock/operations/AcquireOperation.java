// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.operations;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockOperation;
import io.camelredlock.component.RedlockScope;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.LockPurpose;
import io.camelredlock.component.internal.exchange.hold.ReentryTurn;
import io.camelredlock.component.internal.exchange.hold.ReentryTurns;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.exchange.outage.HoldBack.Patience;
import io.camelredlock.component.internal.exchange.outage.KeptLockWatch;
import io.camelredlock.component.internal.exchange.outage.RepeatableAcquisition;
import io.camelredlock.component.internal.exchange.source.LockFailures;
import io.camelredlock.component.internal.exchange.transaction.CurrentTransaction;
import io.camelredlock.component.internal.exchange.work.ExchangeHolds;
import io.camelredlock.component.internal.exchange.work.ExchangeWork;
import io.camelredlock.component.internal.exchange.work.Heir;
import io.camelredlock.component.internal.exchange.work.HeldLocks;
import io.camelredlock.component.internal.exchange.work.RouteLockLender;
import io.camelredlock.component.internal.exchange.work.SeenHolds;
import io.camelredlock.component.internal.exchange.work.SentLocks;
import io.camelredlock.component.internal.lock.common.CallersThread;
import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.component.internal.lock.common.ExchangeResumer;
import io.camelredlock.component.internal.lock.common.LockSettings;
import io.camelredlock.component.internal.lock.common.LockStepParameters;
import io.camelredlock.component.internal.lock.common.ResultHeaders;
import io.camelredlock.component.internal.lock.common.StepResult;
import io.camelredlock.component.internal.lock.waits.HeirWait;
import io.camelredlock.component.internal.lock.waits.ReentryDoubtWait;
import io.camelredlock.component.internal.lock.waits.ReentryTurnWait;
import io.camelredlock.component.internal.lock.waits.SecondLockWait;
import io.camelredlock.component.internal.lock.waits.SiblingWait;
import io.camelredlock.component.internal.lock.waits.TickWait;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.integration.ThreadLocks;
import io.camelredlock.core.integration.TickPatience;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * Acquires a lock or a permit for a step. Only the returned result changes the exchange.
 *
 * <p>If the exchange can reach a holder of the lock in this process, it waits there for its turn. Otherwise
 * {@link LockReentry} may find a lease that it can use, and only then does it ask Redis. {@link CallersThread} decides
 * on which thread it waits.
 */
record AcquireOperation(ComponentLocks locks, LockSettings settings, CallersThread thread) {

    /** Ends a wait as if its timeout were over. Unlike an empty result, a failure withdraws the request. */
    private static final class TimedOut extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /** Acquires the lock, or re-enters it if the exchange holds it. */
    StepResult.Pending acquire(LockStepParameters call, Exchange exchange) {
        LeaseRequest request = call.request(locks.redlock(), settings);
        locks.redlock().check(request);
        return acquire(call, request, exchange);
    }

    StepResult.Pending acquire(LockStepParameters call, LeaseRequest request, Exchange exchange) {
        RouteLockLender.noteCaller(exchange); // A ProducerTemplate reaches this endpoint without a step.
        boolean waits = !request.timeout().isZero();
        SentLocks.leaveForStep(exchange, call.resources(), reentry()::keepsOthersOut, waits, this::needsOwnLease);
        Optional<Hold> held = reentry()
                .held(call, exchange)
                .or(() -> SentLocks.toEnter(exchange, call.resources(), reentry()::keepsOthersOut, waits))
                .or(() -> leftByCopy(call, exchange));
        if (held.isPresent() && held.get().watch().isInDoubt()) {
            return afterDoubt(call, request, held.get(), exchange);
        } else if (held.filter(Hold::isPlainLock).isPresent()) {
            return takeTurn(call, request, held.get(), exchange);
        }

        List<List<String>> groups = reentry().byKeptLease(call, exchange);
        if (groups.size() > 1) {
            return acquireEach(groups, call, exchange);
        }
        return reentry()
                .reenter(call, exchange)
                .orElseGet(() -> acquireAnew(
                        call,
                        SecondLockWait.of(locks, call.resources(), exchange).limit(request),
                        exchange));
    }

    private StepResult.Pending afterDoubt(LockStepParameters call, LeaseRequest request, Hold lock, Exchange exchange) {
        return new ReentryDoubtWait(
                        locks.engine(), lock, request.timeout(), left -> acquire(call, request.timeout(left), exchange))
                .on(thread);
    }

    /** Whether the step's options would get lost in a sent lease. An exchange of a later send has not chosen that. */
    private boolean needsOwnLease(Use sent) {
        return settings.getScope() == RedlockScope.manual || (sent.isUnentered() && settings.getMinHold() > 0);
    }

    /** Finds a lock that the exchange does not see, because an earlier attempt or another part has taken it. */
    private Optional<Hold> leftByCopy(LockStepParameters call, Exchange exchange) {
        if (!locks.isOfOwnUnit(call.resources(), exchange)) {
            return Optional.empty();
        }
        ExchangeWork.beforeLease(exchange); // A copy that runs beside others shows that by its stand-in.
        return locks.leftTo(call.resources(), exchange);
    }

    /** Asks Redis. A step that would wait for its own claim passes it, once the other work under it has ended. */
    private StepResult.Pending acquireAnew(LockStepParameters call, LeaseRequest request, Exchange exchange) {
        Optional<Heir> heir = locks.heir(call.resources(), exchange);
        if (heir.isEmpty()) {
            LeaseRequest sent = locks.passed(exchange)
                    .filter(lock -> lock.claim().isActive() && lock.touches(call.resources()))
                    .map(lock -> request.heirOf(lock.lease()))
                    .orElseGet(() -> locks.redlock().threadLocks().asHeir(request));
            boolean mayMeetOwnUnit = sent.heirOf() == null
                    && (Heir.hasSiblings(exchange)
                            || ExchangeWork.runsBesideOthers(exchange)
                            || locks.isOfOwnUnit(call.resources(), exchange));
            StepResult.Pending asked = await(call, sent, exchange);
            return mayMeetOwnUnit
                    ? new SiblingWait(locks, call.resources(), exchange, asked, () -> acquire(call, request, exchange))
                            .on(thread)
                    : asked;
        }
        Function<Optional<Duration>, StepResult.Pending> next = left -> left.isPresent()
                ? await(call, request.timeout(left.get()).heirOf(heir.get().lease()), exchange)
                : StepResult.Pending.done(acquired(call, Optional.empty(), null, Optional.empty()));
        return new HeirWait(locks, heir.get(), request.timeout(), next).on(thread);
    }

    /** Acquires the names that a transaction lacks, and borrows the others. One lease for all would wait for itself. */
    private StepResult.Pending acquireEach(List<List<String>> groups, LockStepParameters call, Exchange exchange) {
        StepResult.Pending first = acquire(call.withResources(groups.getFirst()), exchange);
        CompletionStage<StepResult> all = first.stage().thenApply(result -> resumed -> {
            result.applyTo(resumed);
            for (List<String> kept : groups.subList(1, groups.size())) {
                if (ResultHeaders.isAcquired(resumed)) {
                    Waiting.on(acquire(call.withResources(kept), resumed).stage())
                            .applyTo(resumed);
                }
            }
            ResultHeaders.ofSeveralLeases(resumed, call.resources());
            List<Lease> leases = locks.findSeveral(call.resources(), resumed).stream()
                    .map(Hold::lease)
                    .toList();
            if (!leases.isEmpty()) {
                resumed.setProperty(
                        RedlockConstants.LEASE, locks.redlock().threadLocks().join(call.resources(), leases));
            }
        });
        return new StepResult.Pending(all, first.cancel());
    }

    /** Waits in this process until {@link ReentryTurns} admits the exchange, or until the lock has ended. */
    private StepResult.Pending takeTurn(LockStepParameters call, LeaseRequest request, Hold lock, Exchange exchange) {
        ReentryTurn turn = ExchangeHolds.askForTurn(lock, exchange);
        boolean waits = !request.timeout().isZero();
        Duration timeout = lock.turns().timeoutFor(request.timeout(), lock.isManual());
        Function<Duration, StepResult.Pending> next =
                left -> afterTurn(call, waits ? request.timeout(left) : request, lock, turn, exchange);
        if (!turn.isWaiting() || timeout.isZero()) {
            return next.apply(request.timeout());
        }
        try {
            boolean isPatient = waits && call.operation() != RedlockOperation.tryAcquire;
            return new ReentryTurnWait(locks.engine(), lock.turns(), turn, timeout, isPatient, next).on(thread);
        } catch (InterruptedException interrupted) {
            lock.turns().cancel(turn);
            Thread.currentThread().interrupt();
            return new StepResult.Pending(CompletableFuture.failedFuture(interrupted));
        } catch (RejectedExecutionException stopped) {
            lock.turns().cancel(turn);
            throw stopped;
        }
    }

    private StepResult.Pending afterTurn(
            LockStepParameters call, LeaseRequest rest, Hold lock, ReentryTurn turn, Exchange exchange) {
        if (lock.watch().isInDoubt()) { // The doubt has begun while the step waited for its turn.
            lock.turns().cancel(turn);
            return afterDoubt(call, rest, lock, exchange);
        }
        boolean isLate = turn.isWaiting();
        if (!isLate && turn.isAdmitted()) {
            return StepResult.Pending.done(again -> {
                ExchangeHolds.beginTurn(lock, turn, again);
                LockReentry.enter(call, lock, again);
            });
        }
        if (!isLate) {
            return acquire(call, rest, exchange);
        }
        lock.turns().cancel(turn);
        return StepResult.Pending.done(acquired(call, Optional.empty(), null, Optional.empty()));
    }

    /** Asks Redis for a lock or a permit. Never blocks. */
    private StepResult.Pending await(LockStepParameters call, LeaseRequest request, Exchange exchange) {
        AtomicReference<String> holder = new AtomicReference<>();
        Function<LeaseRequest, CompletableFuture<Optional<Lease>>> engine = sent -> ask(sent, holder::set);
        boolean hasDefaultTimeout = call.timeout() == null
                && !request.timeout().isZero()
                && locks.holdBack().isWanted();
        Patience patience = locks.holdBack().patienceOf(exchange, hasDefaultTimeout, mayOutwaitHolder(exchange));
        boolean keepsOrder = !hasPermits() && request.heirOf() == null;
        Optional<TickPatience> ofTick = hasDefaultTimeout && !locks.isOfOwnUnit(call.resources(), exchange)
                ? tickPatience(request, exchange)
                : Optional.empty();
        CompletableFuture<Optional<Lease>> first = locks.holdBack()
                .acquire(exchange, new RepeatableAcquisition(request, keepsOrder, engine), patience)
                .orElseGet(() -> engine.apply(request));
        CompletableFuture<Optional<Lease>> acquiring = ofTick.map(
                        tick -> new TickWait(locks.engine(), tick, engine).after(first, request))
                .orElse(first);
        if (patience == Patience.OUTAGE_AND_HOLDER) {
            outwaitHolder(call, request, exchange, acquiring);
        }
        CompletionStage<StepResult> result = acquiring.handle((lease, failure) -> resumed -> {
            try {
                Throwable cause = failure instanceof TimedOut ? null : failure;
                acquired(call, failure == null ? lease : Optional.empty(), cause, Optional.ofNullable(holder.get()))
                        .applyTo(resumed);
            } catch (LockNotAcquiredException busy) {
                boolean wouldRecur = thread.blocksHolder() || locks.isOfOwnUnit(call.resources(), resumed);
                if (hasDefaultTimeout && !wouldRecur) { // Each delivery would run into the same deadlock.
                    LockFailures.markDefaultTimeout(busy);
                }
                throw busy;
            }
        });
        return new StepResult.Pending(result, () -> giveUp(acquiring));
    }

    /** A waiter that keeps another lock or a lane may be in a deadlock, which only its timeout ends. */
    private boolean mayOutwaitHolder(Exchange exchange) {
        return settings.isFailIfNotAcquired()
                && !SeenHolds.anyIsOpen(exchange)
                && HeldLocks.ofTransaction(exchange) == null
                && !thread.keepsLane();
    }

    /**
     * Lets the timeout apply after all, if the waiter turns out to keep a thread or a lock that the holder may need.
     */
    private void outwaitHolder(
            LockStepParameters call, LeaseRequest request, Exchange exchange, CompletableFuture<?> acquiring) {
        Runnable timeOut = () -> acquiring.completeExceptionally(new TimedOut());
        thread.outwaitsHolder(timeOut);
        boolean isPart = Heir.hasSiblings(exchange);
        // A whole item seldom deadlocks on a lock that a finished copy has left to it, and a time-out may cost it.
        if (isPart || locks.isOfOwnUnit(call.resources(), exchange)) {
            new KeptLockWatch(locks.engine(), () -> locks.unitKeepsOther(call.resources(), exchange, isPart), timeOut)
                    .during(acquiring, request.timeout());
        }
    }

    /** Finds the tick of the exchange, or that of a method which has sent it. Empty if it may be in a deadlock. */
    private Optional<TickPatience> tickPatience(LeaseRequest request, Exchange exchange) {
        ThreadLocks ofThread = locks.redlock().threadLocks();
        Optional<TickPatience> tick = SeenHolds.exist(exchange)
                ? SeenHolds.tickPatience(exchange)
                        .filter(_ -> ofThread.heldLocks().isEmpty())
                : ofThread.patienceFor(request);
        return tick.filter(
                _ -> settings.isFailIfNotAcquired() && !CurrentTransaction.isOpen(exchange) && !thread.keepsLane());
    }

    private CompletableFuture<Optional<Lease>> ask(LeaseRequest request, Consumer<String> refusedBy) {
        return hasPermits()
                ? locks.acquirePermit(request, settings.getPermits())
                : locks.untilStop(locks.redlock().acquireAsync(request, Runnable::run, refusedBy));
    }

    private boolean hasPermits() {
        return settings.getPermits() > 1;
    }

    private StepResult acquired(
            LockStepParameters call, Optional<Lease> lease, @Nullable Throwable failure, Optional<String> holder) {
        return exchange -> {
            if (lease.isPresent()) {
                LockPurpose purpose = hasPermits()
                        ? new LockPurpose(LockPurpose.Kind.PERMIT, call.resources())
                        : LockPurpose.lock(lease.get());
                locks.hold(exchange, lease.get(), purpose, settings);
                return;
            }
            ResultHeaders.notAcquired(exchange, call.resources());
            if (failure != null) {
                throw isOfStop(failure)
                        ? new RejectedExecutionException(
                                "stopped while waiting for lock " + SafeText.line(call.resources()))
                        : ExchangeResumer.cause(failure);
            }
            if (settings.isFailIfNotAcquired()) {
                throw busy(call, exchange, holder);
            }
        };
    }

    /** A stop cancels the waits. One that has only just begun may first meet the end of the component's engine. */
    private boolean isOfStop(Throwable failure) {
        return failure instanceof CancellationException
                || (ExchangeResumer.cause(failure) instanceof RedlockClosedException && !locks.isStarted());
    }

    private LockNotAcquiredException busy(LockStepParameters call, Exchange exchange, Optional<String> holder) {
        return hasPermits()
                ? new LockNotAcquiredException(call.resources().getFirst(), settings.getPermits())
                : new LockNotAcquiredException(
                        call.resources(),
                        locks.holderOf(call.resources(), exchange),
                        holder,
                        SecondLockWait.of(locks, call.resources(), exchange).held());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failed acquisition has nothing to release
    private static void giveUp(CompletableFuture<Optional<Lease>> acquiring) {
        if (!acquiring.cancel(true)) {
            acquiring.thenAccept(lease -> lease.ifPresent(Lease::releaseAsync)); // too late to cancel
        }
    }

    private LockReentry reentry() {
        return new LockReentry(locks, settings);
    }
}
