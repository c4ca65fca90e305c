// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The base of the scripts that write a grant, such as those that acquire, extend or adopt a lease. They all build on
 * {@code terms.lua}, so this class writes the ttl, the member and the fencing numbers for them, and reads the fencing
 * counters from the reply.
 */
abstract class GrantingScript extends VerbScript {

    private static final long TOKENS_PER_MILLI = 1024;
    private static final long MOST_AHEAD_MILLIS = Duration.ofDays(1).toMillis();

    GrantingScript(String file) {
        super(Reads.MARKER, file);
    }

    @Override
    List<Object> shared(List<Call> calls, RedlockOptions engine) {
        Command command = calls.getFirst().command();
        return withKeepMillis(command, engine, command.ttlMillis(), command.member());
    }

    @Override
    final void addArguments(Call call, List<Object> arguments) {
        if (!sharesNumbers(call)) {
            arguments.addAll(numbers(call.command()));
        }
        super.addArguments(call, arguments);
    }

    /**
     * Whether the fencing numbers of this call stand among the arguments that all commands share, and not among its
     * own.
     */
    boolean sharesNumbers(Call call) {
        return false;
    }

    /** Returns one fencing number for each resource: the proposed token, or the least value of its counter. */
    static List<Long> numbers(Command command) {
        List<Long> fences = command.fences();
        return fences.isEmpty() ? Collections.nCopies(command.resources().size(), 0L) : fences;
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

    /**
     * Whether the fencing counters in the answer are in range. The engine would adopt one that is not, and the healthy
     * nodes would then refuse it (S-F1).
     */
    @Override
    final boolean isPossible(Command command, Answer answer, long nodeMillis) {
        List<Long> counters = answer.fences();
        if (counters.isEmpty() || counters.equals(command.fences())) {
            return true;
        }
        long highest = (nodeMillis + MOST_AHEAD_MILLIS) * TOKENS_PER_MILLI + 1;
        return counters.size() == command.resources().size()
                && counters.stream().allMatch(counter -> counter >= 0 && counter <= highest);
    }

    /** The answer to a command that left these fencing counters. */
    abstract Answer answer(List<Long> counters);
}
