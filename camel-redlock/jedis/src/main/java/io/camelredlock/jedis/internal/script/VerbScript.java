// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Resource.Space;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * How one verb runs on Redis: its Lua, its arguments and its reply. {@code batch.lua} describes what all have in
 * common. Immutable.
 */
abstract class VerbScript {

    /**
     * The keys of the node that a script reads besides those of its resources: the ledger of fencing counters, the
     * members' shared settings, and the marker of the node's data. Each constant includes the ones before it.
     */
    enum Reads {
        LEDGER,
        CONFIG,
        MARKER
    }

    /**
     * How long the hash with a lock's fencing counter is kept: eight days. It must outlive an unreleased grant by seven
     * (S-F5), and the eighth lets scripts renew it rarely.
     */
    private static final long KEEP_MILLIS = Duration.ofDays(8).toMillis();

    /**
     * How long that hash is kept for a key of work that runs once. Most such keys are used once, so their hashes
     * outlive a grant by only one hour (S-W6). Extensions renew them hourly.
     */
    private static final long ONCE_KEEP_MILLIS = Duration.ofHours(2).toMillis();

    private final Reads reads;
    private final String file;

    VerbScript(Reads reads, String file) {
        this.reads = reads;
        this.file = file;
    }

    final Reads reads() {
        return reads;
    }

    /** The name of the Lua file, without its suffix. */
    final String file() {
        return file;
    }

    /** The resources whose keys the script gets. */
    List<Resource> resources(Command command) {
        return command.resources();
    }

    /** Further resources that the script reads if it can. Their keys follow the hashes with the fencing counters. */
    List<Resource> alsoReads(Command command) {
        return List.of();
    }

    /** The arguments that all commands of a call share. */
    List<Object> shared(List<Call> calls, RedlockOptions engine) {
        return List.of();
    }

    /** Appends the arguments of one command; by default its tokens. */
    void addArguments(Call call, List<Object> arguments) {
        call.command().tokens().forEach(token -> arguments.add(token.value()));
    }

    /** Splits the reply of a call into one for each command. */
    List<ScriptReply> split(ScriptReply reply, int commands) {
        return reply.split(commands);
    }

    /** The answer to the verdict OK. */
    Answer succeeded(Command command, String details, RedlockOptions engine) {
        return Answer.ok(List.of());
    }

    /** Whether the script can give this answer to the verdict OK, at this time of the node. */
    boolean isPossible(Command command, Answer answer, long nodeMillis) {
        return true;
    }

    /** The answer to the verdict HELD. */
    Answer refused(String details) {
        return Answer.held(holder(details));
    }

    /** Reads the milliseconds left and the member. */
    final Answer.Present holder(String details) {
        int blank = details.indexOf(' ');
        return new Answer.Present(details.substring(blank + 1), Long.parseLong(details, 0, blank, 10));
    }

    /** Appends how long the meta hash of each resource outlives its grant. That of a leadership never expires. */
    static List<Object> withKeepMillis(Command command, RedlockOptions engine, Object... first) {
        List<Object> arguments = new ArrayList<>(List.of(first));
        command.resources().forEach(resource -> arguments.add(keepMillis(resource.space(), engine)));
        return arguments;
    }

    private static long keepMillis(Space space, RedlockOptions engine) {
        return switch (space) {
            case LOCK -> KEEP_MILLIS;
            case ONCE -> ONCE_KEEP_MILLIS + engine.longestMaxTtl().toMillis(); // A forced grant may end so much later.
            case LEADERSHIP, MEMBERS, MARK -> 0;
        };
    }

    static int flag(boolean isSet) {
        return isSet ? 1 : 0;
    }
}
