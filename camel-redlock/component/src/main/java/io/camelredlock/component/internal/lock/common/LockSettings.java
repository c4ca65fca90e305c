// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import io.camelredlock.component.OnLost;
import io.camelredlock.component.RedlockScope;
import org.jspecify.annotations.Nullable;

/**
 * The options that a {@code redlock:} endpoint and a RedlockPolicy share, so that the same code can acquire a lock for
 * both. Durations are in milliseconds.
 */
public interface LockSettings {

    @Nullable
    String getSeparator();

    int getPermits();

    /** Null selects the ttl of the engine. */
    @Nullable
    Long getTtl();

    /** Null selects the timeout of the engine, or a single attempt for tryAcquire. */
    @Nullable
    Long getTimeout();

    RedlockScope getScope();

    long getMaxHold();

    /** Whether the user has set {@code maxHold}. Otherwise the time of running work does not count towards it. */
    boolean hasChosenMaxHold();

    long getMinHold();

    OnLost getOnLost();

    boolean isFailIfNotAcquired();

    /** Whether the step prefers to wait on its caller's thread. */
    boolean isSynchronous();

    /** Whether the user has set {@code synchronous=true}. */
    boolean insistsOnThread();

    boolean isHoldUntilCommit();
}
