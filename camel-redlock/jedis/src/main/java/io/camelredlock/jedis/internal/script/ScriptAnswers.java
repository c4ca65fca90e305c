// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Command;
import io.camelredlock.core.Verb;
import io.camelredlock.jedis.internal.connection.ErrorReply;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Turns the replies of scripts into answers. Without fencing, the answers carry no counters. */
record ScriptAnswers(Fingerprint fingerprint, boolean fencing) {

    /** Milliseconds and id. Entries that other programs wrote into the set are ignored. */
    private static final Pattern MEMBER = Pattern.compile("\\d{1,15} .+");

    Answer of(Command command, ScriptReply reply) {
        return switch (reply.word()) {
            case ScriptReply.AS_ASKED -> asAsked(command);
            case "GRANTED" -> Answer.granted(counters(reply.rest()));
            case "OK" ->
                command.verb() == Verb.STAND
                        ? Answer.standing(members(reply.rest()))
                        : Answer.ok(counters(reply.rest()));
            case "HELD" ->
                Answer.held(command.verb() == Verb.INSPECT ? inspected(reply.rest()) : present(reply.rest()));
            case "REMOVED" -> removed(reply.rest());
            case "LOST" -> Answer.lost(reply.rest());
            case "CONFIG" -> Answer.ineligible(fingerprint.differencesTo(reply.rest()));
            case "COUNTER" -> Answer.ineligible(counterReason(reply.rest()));
            default -> Answer.failed("unexpected reply to " + command.verb());
        };
    }

    private Answer asAsked(Command command) {
        List<Long> counters = fencing && !command.verb().isRelease() ? command.fences() : List.of();
        return command.verb() == Verb.ACQUIRE ? Answer.granted(counters) : Answer.ok(counters);
    }

    private static String counterReason(String key) {
        return ErrorReply.COUNTER_REASON + "the fencing counter of key '" + key
                + "' is not a number, or far ahead of the node's clock; check that clock, then delete that counter";
    }

    private static Answer.Present present(String rest) {
        int blank = rest.indexOf(' ');
        return new Answer.Present(rest.substring(blank + 1), Long.parseLong(rest, 0, blank, 10));
    }

    /** An inspection names the grant before its holder. */
    private static Answer.Present inspected(String rest) {
        Answer.Present named = present(rest);
        int blank = named.holder().indexOf(' ');
        String grant = named.holder().substring(0, blank);
        return new Answer.Present(named.holder().substring(blank + 1), named.remainingMillis(), grant);
    }

    private static Answer removed(String rest) {
        Answer.Present removed = present(rest);
        return Answer.removed(removed.remainingMillis(), removed.holder());
    }

    private static List<Answer.Member> members(String rest) {
        return rest.lines()
                .filter(line -> MEMBER.matcher(line).matches())
                .map(ScriptAnswers::member)
                .toList();
    }

    private static Answer.Member member(String line) {
        int blank = line.indexOf(' ');
        return new Answer.Member(line.substring(blank + 1), Long.parseLong(line, 0, blank, 10));
    }

    private List<Long> counters(String rest) {
        List<Long> counters = new ArrayList<>();
        if (fencing && !rest.isEmpty()) {
            for (String counter : rest.strip().split(" ", -1)) {
                counters.add(Long.valueOf(counter));
            }
        }
        return counters;
    }
}
