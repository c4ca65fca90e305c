// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import io.camelredlock.component.LockNotHeldException;
import io.camelredlock.component.RedlockEndpoint;
import io.camelredlock.core.Redlock;
import java.util.List;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.support.DefaultAsyncProducer;

/** Runs the steps of one endpoint. Blocks the route's thread only for synchronous or transacted exchanges. */
public final class RedlockProducer extends DefaultAsyncProducer {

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
        Redlock redlock = locks.redlock();
        LockRules.check(endpoint, redlock);
        List<String> names = ResourceNames.of(endpoint.getResource(), endpoint.getSeparator());
        redlock.check(redlock.request(names.toArray(String[]::new)));
        LockRules.checkHandoverTtl(endpoint.getHandoverTtl(), redlock);
    }

    @Override
    public boolean process(Exchange exchange, AsyncCallback callback) {
        boolean synchronous = endpoint.isSynchronous() || exchange.isTransacted();
        try {
            LockCall call = OverrideHeaders.takeFrom(exchange.getMessage()).applyTo(endpoint);
            LockOperations operations = new LockOperations(locks, endpoint, locks.resultThreads(synchronous));
            return AsyncStep.resume(operations.begin(call, exchange), exchange, synchronous, callback);
        } catch (LockNotHeldException | RuntimeException refused) {
            exchange.setException(refused);
            callback.done(true);
            return true;
        }
    }
}
