// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.spi.Confirmation;
import java.time.Duration;
import java.util.Optional;

/**
 * The part of a client that knows the takeover modes of the others, and confirms its server if they call for that
 * (S-Y).
 */
public interface Confirming {

    /** Exchanges the notes on takeover modes if that is due. A new connection does so before its first command. */
    void beforeSending(int connection);

    Optional<Confirmation> confirm(long checkedNanos, Duration lag, long sentNanos);
}
