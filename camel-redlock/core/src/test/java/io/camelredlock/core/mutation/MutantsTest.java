// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.mutation;

import java.util.stream.Stream;

/** The mutants that the tests of the core detect. */
class MutantsTest extends MutationTesting {

    @Override
    protected Stream<Mutation> mutations() {
        return Stream.concat(
                Stream.of(Mutant.values()).map(Mutant::mutation),
                Stream.concat(WaitMutants.UNSAFE.stream(), WaitMutants.SLOW.stream()));
    }
}
