// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.operations;

import io.camelredlock.component.LockNotHeldException;
import io.camelredlock.component.internal.lock.common.CallersThread;
import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.component.internal.lock.common.DefaultTextCheck;
import io.camelredlock.component.internal.lock.common.EndpointSettings;
import io.camelredlock.component.internal.lock.common.ExchangeResumer;
import io.camelredlock.component.internal.lock.common.LockNameOption;
import io.camelredlock.component.internal.lock.common.LockRules;
import io.camelredlock.component.internal.lock.common.LockStepParameters;
import io.camelredlock.component.internal.lock.common.OverrideHeaders;
import io.camelredlock.component.internal.lock.common.StepResult;
import io.camelredlock.component.internal.support.camel.PooledExchanges;
import io.camelredlock.core.Redlock;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.support.DefaultAsyncProducer;
import org.jspecify.annotations.Nullable;

/**
 * The producer of a {@code redlock:} endpoint, where an exchange enters a lock step. It works out the lock's name and
 * options, starts the operation, and leaves the result to {@link ExchangeResumer}.
 */
public final class RedlockProducer extends DefaultAsyncProducer {

    private final EndpointSettings endpoint;
    private final ComponentLocks locks;
    private final EndpointStep step;
    private final @Nullable LockNameOption lockName;
    private final DefaultTextCheck defaultText = new DefaultTextCheck();

    public RedlockProducer(EndpointSettings endpoint, ComponentLocks locks, EndpointStep step) {
        super(endpoint);
        this.endpoint = endpoint;
        this.locks = locks;
        this.step = step;
        this.lockName = endpoint.getLockName() == null ? null : new LockNameOption(endpoint.getLockName(), endpoint);
    }

    /** Rejects options with which every exchange would fail. */
    @Override
    protected void doStart() throws Exception {
        super.doStart();
        if (endpoint.getLockName() == null) {
            LockRules.refuseExpressionInPath(endpoint.getResource());
        } else {
            LockRules.refuseOptionInName(endpoint.getLockName(), endpoint.getComponent());
        }
        PooledExchanges.refuse(endpoint.getCamelContext(), "A lock step");
        Redlock redlock = locks.redlock();
        LockRules.check(endpoint, redlock);
        LockRules.checkPermits(endpoint, endpoint.getOperation());
        LockRules.checkResource(endpoint, endpoint.getResource(), redlock);
        LockRules.checkHandoverTtl(endpoint.getHandoverTtl(), redlock);
        LockRules.checkTick(endpoint, endpoint.getOperation(), endpoint.getPeriod());
        step.start(endpoint.getCamelContext(), lockName == null ? endpoint.getResource() : null);
    }

    @Override
    public boolean process(Exchange exchange, AsyncCallback callback) {
        try {
            OverrideHeaders overrides = OverrideHeaders.takeFrom(exchange.getMessage());
            if (lockName != null) {
                overrides = overrides.withResource(lockName.of(exchange));
            }
            LockStepParameters call = overrides.applyTo(endpoint, exchange);
            defaultText.check(call.resources());
            CallersThread thread = new CallersThread(locks, endpoint, call.resources(), exchange);
            StepResult.Pending pending = step.begin(new LockOperations(locks, endpoint, thread), call, exchange);
            return ExchangeResumer.resume(pending, thread, exchange, callback);
        } catch (LockNotHeldException | RuntimeException refused) {
            exchange.setException(refused);
            callback.done(true);
            return true;
        }
    }
}
