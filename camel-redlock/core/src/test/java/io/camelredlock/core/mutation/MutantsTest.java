// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.mutation;

import java.util.List;
import java.util.stream.Stream;

/** The mutants that the tests of the core detect. */
class MutantsTest extends MutationTesting {

    @Override
    protected Stream<Mutation> mutations() {
        return Stream.concat(
                Stream.of(Mutant.values()).map(Mutant::mutation),
                Stream.of(WaitMutants.UNSAFE, WaitMutants.SLOW, MarkMutants.ALL, WorkMutants.ALL, DoubtMutants.ALL)
                        .flatMap(List::stream));
    }
}
