// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.spi.Confirmation;
import java.util.Optional;

/** The part of a client that knows the takeover modes of the others, and confirms its server (S-P4, S-P6). */
public interface Confirming {

    /** For a client among members that all obey the roll call. */
    Confirming UNOPPOSED = (checkedNanos, shown, _) ->
            Optional.of(new Confirmation(checkedNanos, shown.lag(), shown.replicas(), shown.suspectLag(), ""));

    /** Exchanges the notes on takeover modes if that is due. A new connection does so before its first command. */
    default void beforeSending(int connection) {}

    Optional<Confirmation> confirm(long checkedNanos, Replication shown, long sentNanos);
}
