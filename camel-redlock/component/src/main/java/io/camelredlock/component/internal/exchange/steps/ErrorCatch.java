// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.AsyncCallback;
import org.apache.camel.AsyncProcessor;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * Runs a step, and catches its {@link Error}. Camel reports such a step as successful first, in a finally block. This
 * class therefore passes that report on only after the step has returned.
 */
final class ErrorCatch {

    /** Decides what becomes of an Error. */
    interface Guard {

        /** Whether the Error shall unwind as in plain Camel. */
        default boolean letsPass(Exchange exchange, Error failure) {
            return false;
        }

        /** Takes an Error that does not unwind. */
        void keepUncaught(Exchange exchange, Error failure);
    }

    private ErrorCatch() {}

    static boolean run(AsyncProcessor step, Exchange exchange, Guard guard, AsyncCallback callback) {
        StepEnd end = new StepEnd(callback);
        boolean sync;
        try {
            sync = step.process(exchange, end);
        } catch (Error failure) {
            if (guard.letsPass(exchange, failure)) {
                end.returned();
                throw failure;
            }
            if (!end.reported.compareAndSet(false, true)) {
                throw failure; // the exchange has moved on, so the Error belongs to later code
            }
            guard.keepUncaught(exchange, failure);
            callback.done(true);
            return true;
        }
        end.returned();
        return sync;
    }

    /** Reports the end of a step once, and not while the step can still throw. */
    private static final class StepEnd implements AsyncCallback {

        private final AsyncCallback callback;
        private final AtomicBoolean reported = new AtomicBoolean();

        /** Not volatile, because another thread finds itself neither in the old value nor in the new one. */
        private @Nullable Thread caller = Thread.currentThread();

        private boolean postponed;

        StepEnd(AsyncCallback callback) {
            this.callback = callback;
        }

        @Override
        public void done(boolean sync) {
            if (sync && Thread.currentThread().equals(caller)) {
                postponed = true;
            } else if (reported.compareAndSet(false, true)) {
                callback.done(sync);
            }
        }

        void returned() {
            caller = null;
            if (postponed) {
                done(true);
            }
        }
    }
}
