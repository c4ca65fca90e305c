// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Resource.Space;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import java.util.List;

/**
 * The call of {@code acquire.lua}, by which an attempt asks one node for its grant: the script sets the keys of the
 * resources if they are free.
 */
final class AcquireScript extends GrantingScript {

    private static final String NEW = " new";
    private static final String MARKED = " marked ";

    AcquireScript() {
        super("acquire");
    }

    @Override
    List<Object> shared(List<Call> calls, RedlockOptions engine) {
        List<Object> arguments = super.shared(calls, engine);
        arguments.add(calls.getFirst().marker());
        return arguments;
    }

    /**
     * For work that runs once, the script also reads the key's mark, which tells whether that work is new (S-W7) or
     * done (S-W8).
     */
    @Override
    List<Resource> alsoReads(Command command) {
        Resource first = command.resources().getFirst();
        return command.resources().size() == 1 && first.space() == Space.ONCE
                ? List.of(new Resource(Space.MARK, first.name()))
                : List.of();
    }

    @Override
    Answer succeeded(Command command, String details, RedlockOptions engine) {
        int marked = details.indexOf(MARKED);
        if (marked >= 0) {
            return Answer.grantedMarked(
                    super.succeeded(command, details.substring(0, marked), engine)
                            .fences(),
                    Long.parseLong(details.substring(marked + MARKED.length())));
        }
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
