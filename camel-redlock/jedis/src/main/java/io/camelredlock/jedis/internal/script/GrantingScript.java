// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Call;
import io.camelredlock.core.Command;
import io.camelredlock.core.RedlockOptions;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The arguments and the reply of {@code terms.lua}, on which all verbs that write a grant build. */
abstract class GrantingScript extends VerbScript {

    GrantingScript(String file) {
        super(Reads.MARKER, file);
    }

    @Override
    List<Object> shared(Call first, RedlockOptions engine) {
        Command command = first.command();
        return withKeepMillis(command, engine, command.ttlMillis(), command.member());
    }

    @Override
    final void addArguments(Command command, List<Object> arguments) {
        List<Long> fences = command.fences();
        arguments.addAll(
                fences.isEmpty() ? Collections.nCopies(command.resources().size(), 0L) : fences);
        super.addArguments(command, arguments);
    }

    @Override
    Answer succeeded(Command command, String details, RedlockOptions engine) {
        if (!engine.fencing()) {
            return answer(List.of());
        }
        return answer(
                details.isEmpty()
                        ? command.fences()
                        : Stream.of(details.split(" ", -1)).map(Long::valueOf).toList());
    }

    /** The answer to a command that left these fencing counters. */
    abstract Answer answer(List<Long> counters);
}
