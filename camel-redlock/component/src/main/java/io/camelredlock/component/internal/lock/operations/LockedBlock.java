// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.operations;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.internal.exchange.hold.Doubt;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.exchange.work.HandlerSteps;
import io.camelredlock.component.internal.exchange.work.ReleaseRule;
import io.camelredlock.component.internal.exchange.work.SeenHolds;
import io.camelredlock.component.internal.lock.common.CallersThread;
import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.component.internal.lock.common.DefaultTextCheck;
import io.camelredlock.component.internal.lock.common.ExchangeResumer;
import io.camelredlock.component.internal.lock.common.LockRules;
import io.camelredlock.component.internal.lock.common.LockSettings;
import io.camelredlock.component.internal.lock.common.LockStepParameters;
import io.camelredlock.component.internal.lock.common.NameText;
import io.camelredlock.component.internal.lock.common.ResourceNames;
import io.camelredlock.component.internal.lock.common.StepResult;
import io.camelredlock.component.internal.support.routes.FeatureMarkers;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.AsyncCallback;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.Expression;
import org.apache.camel.Processor;
import org.apache.camel.support.processor.DelegateAsyncProcessor;

/**
 * The processor that a {@code RedlockPolicy} puts around its block of steps. It acquires the lock before the block and
 * releases it afterwards, so that the route needs no release step. Thread-safe.
 */
public final class LockedBlock extends DelegateAsyncProcessor {

    /** The options of the policy. */
    public interface Settings extends LockSettings, FeatureMarkers.Block {}

    private final CamelContext context;
    private final ComponentLocks locks;
    private final Settings policy;
    private final Expression resource;
    private final DefaultTextCheck defaultText = new DefaultTextCheck();

    public LockedBlock(
            CamelContext context, ComponentLocks locks, Settings policy, Expression resource, Processor steps) {
        super(steps);
        this.context = context;
        this.locks = locks;
        this.policy = policy;
        this.resource = resource;
    }

    /**
     * Checks the options, or has that done after the start. A split or multicast starts its steps before Camel starts
     * the components, and the check needs an engine.
     */
    @Override
    protected void doStart() throws Exception {
        LockRules.refuseOptionInName(String.valueOf(policy.getResource()), context.hasComponent(policy.getComponent()));
        if (locks.isStarted()) {
            LockRules.check(policy, locks.redlock());
        } else {
            context.addStartupListener((_, _) -> LockRules.check(policy, locks.redlock()));
        }
        super.doStart();
    }

    @Override
    public boolean process(Exchange exchange, AsyncCallback callback) {
        try {
            Object value = NameText.evaluate(resource, policy.getResource(), exchange);
            List<String> names = ResourceNames.of(value, policy.getSeparator(), exchange);
            defaultText.check(names);
            CallersThread thread = new CallersThread(locks, policy, names, exchange);
            StepResult.Pending pending = new AcquireOperation(locks, policy, thread)
                    .acquire(LockStepParameters.acquire(names, policy), exchange);
            boolean now = ExchangeResumer.resume(pending, thread, exchange, sync -> {
                if (!sync) {
                    enter(names, exchange, callback, false);
                }
            });
            return now && enter(names, exchange, callback, true);
        } catch (RuntimeException refused) {
            exchange.setException(refused);
            callback.done(true);
            return true;
        }
    }

    /**
     * Runs the steps if the exchange holds the lock. {@code sync} is true on the thread that called {@link #process}.
     */
    private boolean enter(List<String> names, Exchange exchange, AsyncCallback callback, boolean sync) {
        List<Hold> held = exchange.getException() == null ? entered(names, exchange) : List.of();
        if (held.isEmpty()) {
            callback.done(sync);
            return sync;
        }
        if (exchange.getProperty(ExchangePropertyKey.TO_ENDPOINT) == null) {
            // Camel copies this into the failure endpoint, by which we recognise a handler.
            exchange.setProperty(ExchangePropertyKey.TO_ENDPOINT, policy.getComponent());
        }
        List<Use> uses = held.stream()
                .flatMap(lock -> SeenHolds.useOf(exchange, lock).stream())
                .toList();
        uses.forEach(Use::beginBlock);
        AtomicBoolean keptThread = new AtomicBoolean(sync);
        boolean stepsSync = super.process(exchange, done -> {
            SeenHolds.abandonIfStillWorking(exchange);
            if (leaveAfterDoubts(uses, exchange, callback)) {
                callback.done(sync && done);
            } else {
                keptThread.set(false);
            }
        });
        return stepsSync && keptThread.get();
    }

    /**
     * Leaves the locks, after a pause if their loss would fail the exchange. Returns false if that pause has freed the
     * thread, and will call the callback.
     */
    private boolean leaveAfterDoubts(List<Use> uses, Exchange exchange, AsyncCallback callback) {
        for (List<Use> inDoubt = inDoubt(uses, exchange); !inDoubt.isEmpty(); inDoubt = inDoubt(uses, exchange)) {
            Runnable rest = () -> {
                if (leaveAfterDoubts(uses, exchange, callback)) {
                    callback.done(false);
                }
            };
            if (!Doubt.pause(inDoubt, exchange, false, rest)) {
                return false;
            }
        }
        uses.forEach(use -> leave(use, exchange));
        return true;
    }

    private static List<Use> inDoubt(List<Use> uses, Exchange exchange) {
        return uses.stream()
                .filter(use -> use.hold().needsPause() && mayFail(exchange))
                .toList();
    }

    private static boolean mayFail(Exchange exchange) {
        return exchange.getException() == null && !HandlerSteps.isInHandler(exchange);
    }

    /**
     * Finds the lock that the exchange has entered for this block, even if its holder has ended it since. The release
     * then waits for the block. A transaction may have the names in several locks.
     */
    private List<Hold> entered(List<String> names, Exchange exchange) {
        if (!Boolean.TRUE.equals(exchange.getMessage().getHeader(RedlockConstants.ACQUIRED))) {
            return List.of();
        }
        List<Hold> several = locks.findSeveral(names, exchange);
        if (!several.isEmpty()) {
            return several;
        }
        return locks.find(names, exchange)
                .or(() -> Optional.ofNullable(exchange.getProperty(RedlockConstants.LEASE, Lease.class))
                        .flatMap(lease -> SeenHolds.withLease(exchange, lease)))
                .map(List::of)
                .orElse(List.of());
    }

    private void leave(Use use, Exchange exchange) {
        Optional<LeaseLostException> lost = use.hold().loss();
        if (lost.isPresent() && mayFail(exchange)) {
            exchange.setException(lost.get());
        }
        ReleaseRule.afterBlock(use, exchange);
    }
}
