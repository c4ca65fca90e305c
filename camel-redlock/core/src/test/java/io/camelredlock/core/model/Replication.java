// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.spi.Confirmation;
import java.time.Duration;

/** What a client learns from the replicas of its server. {@link Confirmation} describes the components. */
public record Replication(Duration lag, int replicas, Duration suspectLag) {

    /** Of a server that no stale address can stand in for. */
    public static final Replication NONE = new Replication(Duration.ZERO, 0, Duration.ZERO);
}
