// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.harness;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Chooses the cases of a matrix: a seeded sample in the gate and in {@code .ci/run full}, and all of them in a soak.
 */
public final class Samples {

    /** Whether this is a soak, which runs long forms and whole matrices: {@code -Dredlock.long=true}. */
    public static final boolean LONG = Boolean.getBoolean("redlock.long");

    /** The seed of all samples: {@code -Dtest.seed=2} picks other cases. */
    public static final long SEED = Long.getLong("test.seed", 1);

    private Samples() {}

    /** Returns all cases in a soak, and otherwise as many as {@code count}, which the seed picks. */
    public static <T> List<T> of(List<T> cases, int count) {
        return LONG ? cases : shuffled(cases).subList(0, Math.min(count, cases.size()));
    }

    /** Returns the cases in an order that depends only on the seed. */
    public static <T> List<T> shuffled(List<T> cases) {
        List<T> shuffled = new ArrayList<>(cases);
        Collections.shuffle(shuffled, new Random(SEED));
        return shuffled;
    }
}
