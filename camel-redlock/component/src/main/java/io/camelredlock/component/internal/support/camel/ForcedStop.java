// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import java.util.concurrent.RejectedExecutionException;
import org.apache.camel.Exchange;

/**
 * Recognises an exchange that has ended although its work may still be running. A forced stop wakes each thread that
 * waits for a step on another thread, as a circuitBreaker does, and that thread then ends the exchange. An operator can
 * do the same through JMX, and then only the text tells it from the refusal of a full thread pool.
 */
public final class ForcedStop {

    private ForcedStop() {}

    public static boolean hasEnded(Exchange exchange) {
        RejectedExecutionException woken =
                exchange.getException() == null ? null : exchange.getException(RejectedExecutionException.class);
        return woken != null
                && (exchange.getContext().isStopping()
                        || String.valueOf(woken.getMessage()).startsWith("Interrupted while waiting for asynchronous"));
    }
}
