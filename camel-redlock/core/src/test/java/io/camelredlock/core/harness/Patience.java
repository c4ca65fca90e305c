// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.harness;

import java.time.Duration;

/**
 * How long a test waits for an event that must come. A passing test never waits that long, so the limit is generous: it
 * only ends a test that would hang. {@code -Dtest.patience=3} triples it for a slow machine, and {@code 0.1} makes a
 * failing test fail sooner.
 */
public final class Patience {

    /** The limit of one wait. A wait for a whole workload takes a multiple of it. */
    public static final Duration PATIENCE =
            Duration.ofMillis(Math.round(60_000 * Double.parseDouble(System.getProperty("test.patience", "1"))));

    private Patience() {}
}
