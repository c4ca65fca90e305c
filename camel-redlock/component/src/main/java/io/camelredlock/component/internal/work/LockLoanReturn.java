// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import io.camelredlock.core.spi.ThreadLocks;
import java.util.concurrent.CompletionStage;

/**
 * Takes back a route's lock from the Java code that has borrowed it, and tells that code if the route stops waiting for
 * it.
 */
record LockLoanReturn(Runnable takeBack, CompletionStage<?> lenderStoppedWaiting) implements ThreadLocks.LoanReturn {

    @Override
    public void run() {
        takeBack.run();
    }
}
