// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.entries;

/** Every way to hold a lock while work leaves. */
enum Holding {
    STEP,
    POLICY,
    POLICY_INSIDE_STEP,
    /** A step with {@code scope=manual}, which its exchange releases. */
    MANUAL,
    /** The same, but the lock outlasts its exchange. */
    TOKEN,
    STEP_IN_CALLERS_TRANSACTION,
    POLICY_IN_CALLERS_TRANSACTION,
    /** The block has ended, and {@code transacted()} has yet to commit. */
    POLICY_IN_TRANSACTED,
    /** An earlier call has left the lock to the caller's transaction. */
    KEPT,
    USE,
    LOCK,
    METHOD,
    /** The call ends before the transaction around it. */
    USE_IN_CALLERS_TRANSACTION,
    LOCK_IN_CALLERS_TRANSACTION;

    boolean isOfThread() {
        return name().matches("(USE|LOCK|METHOD).*");
    }

    boolean isInCallersTransaction() {
        return name().endsWith("IN_CALLERS_TRANSACTION") || this == KEPT;
    }

    /** The name of the way to lock, without the transaction around it. */
    String way() {
        return name().replace("_IN_CALLERS_TRANSACTION", "");
    }
}
