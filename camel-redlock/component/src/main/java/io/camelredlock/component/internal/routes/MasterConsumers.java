// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import org.apache.camel.Consumer;
import org.apache.camel.StatefulService;
import org.apache.camel.Suspendable;
import org.apache.camel.support.service.ServiceHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reaches the delegate of a {@code master:} consumer, which camel-master keeps private.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
final class MasterConsumers {

    private static final Logger LOG = LoggerFactory.getLogger(MasterConsumers.class);
    private static final String MASTER_CONSUMER = "org.apache.camel.component.master.MasterConsumer";

    private MasterConsumers() {}

    /** Returns the delegate, null while there is none, or {@link PrivateFields#UNKNOWN}. */
    static @Nullable Object delegate(@Nullable Object master) {
        return master == null ? null : PrivateFields.read(master, MASTER_CONSUMER, "delegatedConsumer");
    }

    static boolean isSuspended(@Nullable Object master) {
        return delegate(master) instanceof StatefulService delegate && delegate.isSuspended();
    }

    /** Suspends the delegate if it supports that, and returns whether it did. */
    static boolean suspend(Consumer master) {
        try {
            return delegate(master) instanceof Suspendable delegate && ServiceHelper.suspendService(delegate);
        } catch (RuntimeException failed) {
            LOG.warn("Cannot suspend {}; its inflight exchanges may fail while the context stops", master, failed);
            return false;
        }
    }
}
