// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import java.util.Arrays;

/** How long a benchmark runs. {@code quick} as an argument gives figures within a minute, to see that all works. */
record Scale(boolean isQuick) {

    static Scale of(String[] arguments) {
        return new Scale(Arrays.asList(arguments).contains("quick"));
    }

    /** How many locks warm a client up. The JIT compiler takes a third of the engine's time up to the 20,000th. */
    int warmUpLocks() {
        return Integer.getInteger("warmUp", pick(600, 60_000));
    }

    int pick(int quick, int full) {
        return isQuick ? quick : full;
    }
}
