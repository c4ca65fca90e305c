// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.operations;

import io.camelredlock.component.LockNotHeldException;
import io.camelredlock.component.RedlockOperation;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.exchange.work.ReleaseRule;
import io.camelredlock.component.internal.exchange.work.SeenHolds;
import io.camelredlock.component.internal.lock.common.CallersThread;
import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.component.internal.lock.common.LockRules;
import io.camelredlock.component.internal.lock.common.LockSettings;
import io.camelredlock.component.internal.lock.common.LockStepParameters;
import io.camelredlock.component.internal.lock.common.ResultHeaders;
import io.camelredlock.component.internal.lock.common.StepResult;
import io.camelredlock.component.internal.lock.waits.ReentryDoubtWait;
import io.camelredlock.core.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.camel.Exchange;

/**
 * Starts the operation that a {@code redlock:} step asks for, such as acquire, extend or release. It returns a pending
 * {@link StepResult}, which may complete on a thread of the engine. So only that result changes the exchange.
 */
public record LockOperations(ComponentLocks locks, LockSettings settings, CallersThread thread) {

    /**
     * Starts the operation.
     *
     * @throws IllegalArgumentException if the call is invalid, before any traffic
     */
    StepResult.Pending begin(LockStepParameters call, Exchange exchange) throws LockNotHeldException {
        LockRules.checkPermits(settings, call.operation());
        if (call.operation() == RedlockOperation.extend || call.operation() == RedlockOperation.release) {
            List<Hold> several = locks.findSeveral(call.resources(), exchange);
            if (!several.isEmpty()) {
                return beginEach(several, call, exchange);
            }
        }
        return switch (call.operation()) {
            case acquire, tryAcquire -> acquiring().acquire(call, exchange);
            case extend -> extend(call, exchange);
            case release -> release(call, exchange);
            case status -> status(call, exchange);
            case handover -> handing().handOver(call, exchange);
            case adopt -> handing().adopt(call, exchange);
            case adoptOrAcquire -> new AdoptOrAcquireOperation(locks, settings, thread, call, exchange).begin();
            case oncePerTick -> throw LockRules.tickByHeader();
        };
    }

    /** Applies the operation to each of the leases in which a transaction has the names of the step. */
    private StepResult.Pending beginEach(List<Hold> several, LockStepParameters call, Exchange exchange)
            throws LockNotHeldException {
        CompletionStage<StepResult> all = CompletableFuture.completedFuture(_ -> {});
        for (Hold lock : several) {
            List<String> names =
                    call.resources().stream().filter(lock.names()::contains).toList();
            all = all.thenCombine(begin(call.withResources(names), exchange).stage(), (earlier, next) -> resumed -> {
                earlier.applyTo(resumed);
                next.applyTo(resumed);
                ResultHeaders.ofSeveralLeases(resumed, call.resources());
            });
        }
        return new StepResult.Pending(all);
    }

    AcquireOperation acquiring() {
        return new AcquireOperation(locks, settings, thread);
    }

    HandoverOperations handing() {
        return new HandoverOperations(locks, settings);
    }

    /** Re-enters a lease that the exchange or its transaction has, or else acquires one with {@code anew}. */
    public StepResult.Pending reenterOr(LockStepParameters call, Exchange exchange, Supplier<StepResult.Pending> anew) {
        LockReentry reentry = new LockReentry(locks, settings);
        return reentry.held(call, exchange)
                .filter(lock -> lock.watch().isInDoubt())
                .map(lock -> new ReentryDoubtWait(
                                locks.engine(),
                                lock,
                                call.request(locks.redlock(), settings).timeout(),
                                _ -> reenterOr(call, exchange, anew))
                        .on(thread))
                .or(() -> reentry.reenter(call, exchange))
                .orElseGet(anew);
    }

    private StepResult.Pending extend(LockStepParameters call, Exchange exchange) throws LockNotHeldException {
        Hold lock = locks.require(call.resources(), exchange);
        Lease lease = lock.lease();
        Duration added = call.extendBy();
        Duration ttl = call.ttl(locks.redlock());
        CompletionStage<Duration> extending = added != null ? lease.extendByAsync(added) : lease.extendAsync(ttl);
        return new StepResult.Pending(
                extending.thenApply(_ -> extended -> ResultHeaders.held(extended, call.resources(), lock)));
    }

    private StepResult.Pending release(LockStepParameters call, Exchange exchange) throws LockNotHeldException {
        Optional<Hold> found = locks.find(call.resources(), exchange);
        Optional<Use> sent = found.isPresent()
                ? Optional.empty()
                : SeenHolds.sent(exchange, call.resources(), locks::sharesEngineWith);
        if (sent.isPresent()) {
            return released(call, sent.get().hold(), ReleaseRule.atStep(sent.get(), exchange));
        }
        if (found.isEmpty() && !settings.isFailIfNotAcquired()) {
            return StepResult.Pending.done(free -> ResultHeaders.released(free, call.resources(), "NOT_HELD"));
        }
        Hold lock = found.isPresent() ? found.get() : locks.require(call.resources(), exchange);
        if (ReleaseRule.entries(lock, exchange) <= 1) {
            LockRules.refuseRelease(lock);
            LockRules.refusePart(call.resources(), lock);
        }
        return released(call, lock, ReleaseRule.atStep(lock, exchange));
    }

    private static StepResult.Pending released(LockStepParameters call, Hold lock, CompletionStage<String> outcome) {
        return new StepResult.Pending(outcome.thenApply(text -> exchange -> {
            if (lock.isEnded()) {
                SeenHolds.forget(lock, exchange);
            }
            ResultHeaders.released(exchange, call.resources(), text);
        }));
    }

    private StepResult.Pending status(LockStepParameters call, Exchange exchange) {
        if (call.resources().size() > 1) {
            throw new IllegalArgumentException("status takes one resource, not " + SafeText.line(call.resources()));
        }
        Optional<Hold> lock = locks.find(call.resources(), exchange);
        return new StepResult.Pending(locks.redlock()
                .inspectAsync(call.resources().getFirst())
                .thenApply(holder -> seen -> ResultHeaders.status(seen, call.resources(), lock, holder)));
    }
}
