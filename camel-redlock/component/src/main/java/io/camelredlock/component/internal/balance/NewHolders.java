// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.balance;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.TakeoverCause;

/** Tells whether a leadership that is won now begins with a takeover wait. */
public final class NewHolders {

    private NewHolders() {}

    /** Ignores waits that never pass, because namespaces must move and have leaders in spite of them. */
    public static boolean mustWait(Redlock engine) {
        return engine.takeoverDelay()
                .filter(wait -> wait.everyLock()
                        && wait.cause() != TakeoverCause.STRICT
                        && wait.cause() != TakeoverCause.UNCHECKED_SERVER)
                .isPresent();
    }
}
