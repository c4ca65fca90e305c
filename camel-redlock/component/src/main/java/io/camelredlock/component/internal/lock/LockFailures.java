// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import io.camelredlock.component.HandoverRefusedException;
import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.LockNotHeldException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Reaches the hidden constructors of the public exceptions. */
public record LockFailures(
        BiFunction<List<String>, Optional<String>, LockNotAcquiredException> notAcquired,
        BiFunction<List<String>, Boolean, LockNotHeldException> notHeld,
        Refusals handoverRefused) {

    /** The constructor of {@link HandoverRefusedException}. */
    public interface Refusals {
        HandoverRefusedException apply(
                HandoverRefusedException.Reason reason, String message, @Nullable Throwable cause);
    }
}
