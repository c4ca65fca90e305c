// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Outcome;
import java.util.List;

/**
 * The call of {@code inspect.lua}, which reads the holder of a resource and takes nothing. It serves operators,
 * scheduled jobs, and members that only observe an election.
 */
final class InspectScript extends VerbScript {

    InspectScript() {
        super(Reads.MARKER, "inspect");
    }

    @Override
    Answer refused(String details) {
        String[] words = details.split(" ", 3);
        Answer.Present holder = holder(words[2]);
        Answer.Present grant = new Answer.Present(holder.holder(), holder.remainingMillis(), words[1]);
        return new Answer(Outcome.HELD, List.of(Long.valueOf(words[0])), grant, "", Evidence.NONE, List.of());
    }
}
