// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import io.camelredlock.component.LockNotHeldException;
import io.camelredlock.component.RedlockEndpoint;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.support.DefaultAsyncProducer;

/** Runs the steps of one endpoint. Blocks the route's thread only for synchronous or transacted exchanges. */
public class RedlockProducer extends DefaultAsyncProducer {

    private final RedlockEndpoint endpoint;
    private final ComponentLocks locks;

    public RedlockProducer(RedlockEndpoint endpoint, ComponentLocks locks) {
        super(endpoint);
        this.endpoint = endpoint;
        this.locks = locks;
    }

    /** Rejects options with which every exchange would fail. */
    @Override
    protected void doStart() throws Exception {
        super.doStart();
        LockRules.checkEndpoint(endpoint, locks.redlock());
    }

    @Override
    public boolean process(Exchange exchange, AsyncCallback callback) {
        boolean synchronous = endpoint.isSynchronous() || exchange.isTransacted();
        try {
            LockCall call = OverrideHeaders.takeFrom(exchange.getMessage()).applyTo(endpoint);
            LockOperations operations = new LockOperations(locks, endpoint, locks.resultThreads(synchronous));
            return AsyncStep.resume(begin(operations, call, exchange), exchange, synchronous, callback);
        } catch (LockNotHeldException | RuntimeException refused) {
            exchange.setException(refused);
            callback.done(true);
            return true;
        }
    }

    /** Starts the operation. */
    protected StepResult.Pending begin(LockOperations operations, LockCall call, Exchange exchange)
            throws LockNotHeldException {
        return operations.begin(call, exchange);
    }
}
