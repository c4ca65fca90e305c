// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.TakeoverDelay;
import java.time.Duration;

/**
 * Tells whether a leadership that is won now begins with a takeover wait. Nobody works on a namespace during that wait,
 * so the balancer and a failing leader put off a hand-over, and reports do not yet name the winner.
 */
public final class TakeoverWaitForecast {

    private TakeoverWaitForecast() {}

    /**
     * Whether a new leader would have to wait now. A {@link #permanentWait} does not count, because namespaces must
     * move in spite of it.
     */
    public static boolean mustWait(Redlock engine) {
        return engine.takeoverDelay()
                .filter(wait -> wait.everyLock() && !isPermanent(wait))
                .isPresent();
    }

    /** Returns the wait with which every leadership begins, whenever it is won. It is zero in most deployments. */
    public static Duration permanentWait(Redlock engine) {
        return engine.takeoverDelay()
                .filter(TakeoverWaitForecast::isPermanent)
                .map(TakeoverDelay::remaining)
                .orElse(Duration.ZERO);
    }

    /** Such a wait begins with each leader's own grant, so one who asks later also leads later. */
    static boolean isPermanent(TakeoverDelay wait) {
        return wait.cause() == TakeoverCause.STRICT || wait.cause() == TakeoverCause.UNCHECKED_SERVER;
    }
}
