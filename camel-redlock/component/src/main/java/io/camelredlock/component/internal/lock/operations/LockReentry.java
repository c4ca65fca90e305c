// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.operations;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.RedlockOperation;
import io.camelredlock.component.RedlockScope;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.TransactionHolds;
import io.camelredlock.component.internal.exchange.steps.StepErrorGuard;
import io.camelredlock.component.internal.exchange.work.ExchangeHolds;
import io.camelredlock.component.internal.exchange.work.HeldLocks;
import io.camelredlock.component.internal.exchange.work.SeenHolds;
import io.camelredlock.component.internal.exchange.work.SentLocks;
import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.component.internal.lock.common.LockRules;
import io.camelredlock.component.internal.lock.common.LockSettings;
import io.camelredlock.component.internal.lock.common.LockStepParameters;
import io.camelredlock.component.internal.lock.common.ResultHeaders;
import io.camelredlock.component.internal.lock.common.StepResult;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.camel.Exchange;

/**
 * Lets an exchange use a lease that it, its caller or its transaction has already, in place of asking Redis for one.
 * Otherwise the exchange would wait for itself.
 */
record LockReentry(ComponentLocks locks, LockSettings settings) {

    /**
     * Re-enters a permit, a tick or a passed lease of the exchange, or a lock that its transaction keeps. Empty if the
     * exchange has to acquire it.
     *
     * @throws IllegalArgumentException if the exchange cannot acquire it
     */
    Optional<StepResult.Pending> reenter(LockStepParameters call, Exchange exchange) {
        Optional<Hold> existing = held(call, exchange);
        if (existing.isEmpty()) {
            refuseWaitingForItself(call.resources(), exchange);
            LockRules.refuseScopeOfOneCall(settings, exchange);
            return borrow(call, exchange);
        }
        LockRules.refuseReentry(call, existing.get());
        return Optional.of(StepResult.Pending.done(again -> enter(call, existing.get(), again)));
    }

    Optional<Hold> held(LockStepParameters call, Exchange exchange) {
        return locks.find(call.resources(), exchange).filter(lock -> !lock.isLost());
    }

    static void enter(LockStepParameters call, Hold lock, Exchange exchange) {
        ExchangeHolds.enter(lock, exchange);
        StepErrorGuard.watch(exchange);
        ResultHeaders.acquired(exchange, call.resources(), lock);
    }

    /**
     * Borrows a lock that a transaction of this thread keeps. Redis would grant it only after the commit, so the step
     * fails if it cannot borrow it.
     */
    private Optional<StepResult.Pending> borrow(LockStepParameters call, Exchange exchange) {
        List<String> names = call.resources();
        boolean isPlainLock = isPlainLock(call);
        LeaseRequest request = call.request(locks.redlock(), settings);
        Optional<Hold> lent = isPlainLock ? locks.borrowFromMethod(names, request, settings) : Optional.empty();
        TransactionHolds kept = HeldLocks.ofTransaction(exchange);
        if (kept != null && lent.isEmpty()) {
            kept.releasePermits(names);
            kept.refuseDeadlock(names, locks::sharesEngineWith, isPlainLock);

            lent = kept.borrow(names, locks::sharesEngineWith, request.timeout(), () -> locks.rules(settings));
            if (lent.isEmpty() && kept.has(names, locks::sharesEngineWith)) {
                return Optional.of(StepResult.Pending.done(refused -> notAcquired(names, refused)));
            }
        }
        return lent.map(lock -> StepResult.Pending.done(borrower -> ComponentLocks.give(lock, lock.names(), borrower)));
    }

    private boolean isPlainLock(LockStepParameters call) {
        return settings.getPermits() <= 1
                && settings.getScope() == RedlockScope.exchange
                && call.operation() != RedlockOperation.oncePerTick;
    }

    private void notAcquired(List<String> names, Exchange exchange) throws LockNotAcquiredException {
        ResultHeaders.notAcquired(exchange, names);
        if (settings.isFailIfNotAcquired()) {
            throw new LockNotAcquiredException(names, locks.holderOf(names, exchange), Optional.empty());
        }
    }

    /**
     * Groups the names of the step by the lease that will have them: first those that the transaction of this thread
     * lacks, and then those of each lease that it keeps. A single group means the usual acquisition or loan.
     */
    List<List<String>> byKeptLease(LockStepParameters call, Exchange exchange) {
        if (call.resources().size() == 1 || !isPlainLock(call)) {
            return List.of(call.resources());
        }
        TransactionHolds kept = HeldLocks.ofTransaction(exchange);
        List<List<String>> leases = new ArrayList<>();
        locks.redlock().threadLocks().keptForCommit().map(Lease::resources).forEach(leases::add);
        if (kept != null) {
            call.resources().forEach(name -> leases.add(kept.lockedWith(name, locks::sharesEngineWith)));
        }
        List<String> missing = new ArrayList<>(call.resources());
        List<List<String>> groups = new ArrayList<>(List.of(missing));
        for (List<String> ofLease : leases) {
            groups.add(missing.stream().filter(ofLease::contains).toList());
            missing.removeAll(ofLease);
        }
        return groups.stream().filter(group -> !group.isEmpty()).toList();
    }

    private void refuseWaitingForItself(List<String> resources, Exchange exchange) {
        List<Hold> own = new ArrayList<>(SeenHolds.ownedBy(exchange, resources));
        SentLocks.touching(exchange, resources).stream()
                .filter(sent -> sent.isPlainLock() && !sent.covers(resources))
                .forEach(own::add);
        for (Hold lock : own) {
            if (conflicts(lock)) {
                throw new IllegalArgumentException("the exchange holds " + SafeText.line(lock.names())
                        + " already and would wait for itself to acquire " + SafeText.line(resources));
            }
        }
        for (Hold lock : SeenHolds.ofWaitingParent(exchange, resources)) {
            if (conflicts(lock)) {
                throw new IllegalArgumentException("the exchange that holds "
                        + SafeText.line(lock.names()) + " waits for this copy of it, which therefore cannot acquire "
                        + SafeText.line(resources) + ": acquire only once, before the copy is made");
            }
        }
    }

    boolean keepsOthersOut(Hold lock) {
        return lock.keepsOthersOut() && locks.sharesEngineWith(lock);
    }

    private boolean conflicts(Hold lock) {
        return locks.sharesEngineWith(lock) && !lock.isLost();
    }
}
