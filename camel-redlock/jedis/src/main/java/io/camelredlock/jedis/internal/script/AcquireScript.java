// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Command;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource.Space;
import java.util.List;

/** Takes free resources. */
final class AcquireScript extends GrantingScript {

    private static final String NEW = " new";

    AcquireScript() {
        super("acquire");
    }

    @Override
    boolean checksMark(Command command) {
        return command.resources().size() == 1 && command.resources().get(0).space() == Space.ONCE;
    }

    @Override
    Answer succeeded(Command command, String details, RedlockOptions engine) {
        if (!details.endsWith(NEW)) {
            return super.succeeded(command, details, engine);
        }
        String counter = details.substring(0, details.length() - NEW.length());
        return Answer.grantedNew(super.succeeded(command, counter, engine).fences());
    }

    @Override
    Answer answer(List<Long> counters) {
        return Answer.granted(counters);
    }
}
