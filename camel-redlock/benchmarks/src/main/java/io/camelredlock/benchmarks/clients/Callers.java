// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.clients;

import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/** The lock names and tokens of the callers. */
public final class Callers {

    private Callers() {}

    /** Each contestant has its own names, because a release may still be under way when the next lap starts. */
    public static String resource(Contestant contestant, int caller) {
        return contestant.name() + "-" + caller;
    }

    /** A token like the engine's, but from a cheap source: nobody else wants these locks. */
    public static String token() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return HexFormat.of().toHexDigits(random.nextLong()) + HexFormat.of().toHexDigits(random.nextLong());
    }

    public static IllegalStateException refused() {
        return new IllegalStateException("a lock that nobody else wants was not granted");
    }
}
