// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import java.util.List;

/**
 * The call of {@code force.lua}, by which an operator frees a stuck lock: the script deletes a grant without the
 * holder's token.
 */
final class ForceReleaseScript extends VerbScript {

    ForceReleaseScript() {
        super(Reads.MARKER, "force");
    }

    @Override
    List<Object> shared(List<Call> calls, RedlockOptions engine) {
        return withKeepMillis(calls.getFirst().command(), engine, flag(engine.notifications()));
    }

    @Override
    Answer succeeded(Command command, String details, RedlockOptions engine) {
        Answer.Present removed = holder(details);
        return Answer.removed(removed.remainingMillis(), removed.holder());
    }
}
