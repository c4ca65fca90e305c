// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The call of {@code stand.lua}, by which a member announces itself and learns who else is running. It updates and
 * reads the list of all members, or that of a group. Each command gets a call of its own.
 */
final class MemberListScript extends VerbScript {

    /** Milliseconds and id. Entries that other programs wrote into the set are ignored. */
    private static final Pattern MEMBER = Pattern.compile("\\d{1,15} .+");

    MemberListScript() {
        super(Reads.CONFIG, "stand");
    }

    @Override
    List<Resource> resources(Command command) {
        return command.resources().isEmpty() ? List.of(Resource.MEMBERS) : command.resources();
    }

    @Override
    List<Object> shared(List<Call> calls, RedlockOptions engine) {
        Command command = calls.getFirst().command();
        return List.of(flag(engine.notifications()), command.ttlMillis(), command.member());
    }

    @Override
    List<ScriptReply> split(ScriptReply reply, int commands) {
        return List.of(reply);
    }

    @Override
    Answer succeeded(Command command, String details, RedlockOptions engine) {
        return Answer.standing(details.lines()
                .filter(line -> MEMBER.matcher(line).matches())
                .map(this::holder)
                .map(entry -> new Answer.Member(entry.holder(), entry.remainingMillis()))
                .toList());
    }
}
