// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.core.spi.LogEscaping;
import org.apache.camel.RuntimeCamelException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an exchange cannot adopt a lease from another process. A redelivery fails in the same way, so use
 * {@link RedlockOperation#adoptOrAcquire} behind a queue.
 */
public final class HandoverRefusedException extends RuntimeCamelException {

    private static final long serialVersionUID = 1L;

    /** The cause. Only the last two come from the nodes; the step detects the others before any traffic. */
    public enum Reason {
        /** The message carries no hand-over string. */
        MISSING,
        /** The text is not a hand-over string, or it was changed in transit. */
        UNREADABLE,
        /** The string comes from an engine with other nodes or options. */
        FOREIGN,
        /** The lease does not cover the resources that the step names. */
        OTHER_RESOURCE,
        /** Another holder has adopted the lease or acquired the lock. A duplicate message causes this. */
        TAKEN,
        /** The lease has ended: it was adopted and released, or not adopted in time, or Redis has lost it. */
        EXPIRED
    }

    private final Reason reason;

    /** Creates the exception, whose message begins with the reason. */
    public HandoverRefusedException(Reason reason, String message, @Nullable Throwable cause) {
        super("lease not adopted, " + reason + ": " + LogEscaping.of(message), cause);
        this.reason = reason;
    }

    /** Returns the cause. */
    public Reason reason() {
        return reason;
    }
}
