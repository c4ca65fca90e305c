// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.internal.connection.ErrorReply;
import io.camelredlock.jedis.internal.connection.ErrorReply.Concern;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.data.DataLossCheck;
import io.camelredlock.jedis.internal.script.ScriptCalls;
import io.camelredlock.jedis.internal.script.ScriptReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * The calls that are in flight on one connection. Each write is a batch whose commands share script calls, and several
 * writes may await their replies. Used by one thread at a time.
 *
 * <p>An answer that carries evidence waits for the INFO that follows the scripts of its write (S-T2). Only INFO shows
 * that the node was a replica for a moment and got other data: the connection survives that, and neither ROLE nor
 * CLIENT TRACKING reveals it.
 *
 * <p>The server may reject a script call without running it: it has forgotten the script, or one key is outside the
 * user's ACL. The pipeline then takes no new calls until it has read all replies and sent the rejected commands again.
 */
public final class Pipeline {

    /** An error reply and the command that caused it. */
    record Refusal(Command command, ErrorReply error) {}

    /**
     * The result of one write.
     *
     * @param refusal the error reply with the widest consequences, if there was one
     */
    record Result(int commands, long tookNanos, @Nullable Refusal refusal, boolean hasGranted) {}

    /** One write, with a script call for each group. */
    private record Write(
            List<CallInFlight> entries, List<List<CallInFlight>> groups, boolean hasInfo, boolean byHash) {}

    private final NodeConnection connection;
    private final ScriptCalls scripts;
    private final DataLossCheck data;
    private final EngineNotifier callbacks;
    private final Deque<Write> writes = new ArrayDeque<>();
    private final List<CallInFlight> sinceRejection = new ArrayList<>();
    private final Set<Resource> postponed = new HashSet<>();
    private boolean sharesCalls = true;
    private boolean sendsHashes = true;
    private @Nullable Refusal refusal;
    private boolean hasGranted;

    public Pipeline(NodeConnection connection, ScriptCalls scripts, DataLossCheck data, EngineNotifier callbacks) {
        this.connection = connection;
        this.scripts = scripts;
        this.data = data;
        this.callbacks = callbacks;
    }

    /** Writes calls that have begun, and answers them all. */
    public void run(List<Call> calls) {
        write(calls);
        while (inFlight() > 0 || repeat()) {
            read();
        }
    }

    /** Writes calls that have begun. */
    void write(List<Call> calls) {
        List<CallInFlight> entries = new ArrayList<>(calls.size());
        calls.forEach(call -> entries.add(new CallInFlight(call)));
        send(entries);
    }

    /** The number of writes that await their replies. */
    int inFlight() {
        return writes.size();
    }

    /** Whether rejected commands have to go first. */
    boolean isRepeating() {
        return !sharesCalls || !sendsHashes;
    }

    /** The calls that have begun and have no answer. */
    List<Call> unanswered() {
        return Stream.concat(sinceRejection.stream(), writes.stream().flatMap(write -> write.entries().stream()))
                .filter(entry -> entry.answer == null)
                .map(entry -> entry.call)
                .toList();
    }

    /** Reads the replies to the oldest write, and answers its calls. */
    Result read() {
        Write write = writes.getFirst();
        List<CallInFlight> awaitingEvidence = new ArrayList<>();
        refusal = null;
        hasGranted = false;
        for (List<CallInFlight> group : write.groups()) {
            Object reply = connection.read();
            if (reply instanceof JedisDataException error) {
                rejected(group, error, write.byHash());
            } else {
                replied(group, reply, awaitingEvidence);
            }
        }
        if (write.hasInfo()) {
            answerWithEvidence(write.entries().getFirst().command(), awaitingEvidence);
        }
        writes.removeFirst();
        if (isRepeating()) {
            sinceRejection.addAll(write.entries());
        }
        return new Result(
                write.entries().size(), data.now() - write.entries().getFirst().sentNanos, refusal, hasGranted);
    }

    /** Sends the rejected commands again in their order, once nothing is in flight. Returns whether it has written. */
    boolean repeat() {
        if (!writes.isEmpty() || !isRepeating()) {
            return false;
        }
        List<CallInFlight> again = new ArrayList<>();
        for (int i = 0; i < sinceRejection.size(); i++) {
            CallInFlight entry = sinceRejection.get(i);
            if (entry.answer == null && isOvertaken(i)) {
                settle(
                        entry,
                        Answer.failed("not repeated, because the node has executed a later command of this token"));
            } else if (entry.answer == null) {
                again.add(entry);
            }
        }
        sinceRejection.clear();
        postponed.clear();
        if (again.isEmpty()) {
            sharesCalls = true;
            sendsHashes = true;
            return false;
        }
        send(again);
        return true;
    }

    private void send(List<CallInFlight> entries) {
        List<List<CallInFlight>> groups = ScriptCallGrouping.of(
                entries, entry -> entry.call, (one, other) -> sharesCalls && scripts.canShare(one, other));
        boolean hasInfo = false;
        for (List<CallInFlight> group : groups) {
            hasInfo |= scripts.isEvidence(group.getFirst().command().verb());
        }
        writes.addLast(new Write(entries, groups, hasInfo, sendsHashes)); // First, because sending may fail.
        for (List<CallInFlight> group : groups) {
            List<Call> calls = new ArrayList<>(group.size());
            group.forEach(entry -> calls.add(entry.call));
            group.getFirst().sentNanos = data.now(); // Before each call, because a full buffer flushes itself.
            connection.sendCommand(scripts.call(calls, sendsHashes));
        }
        if (hasInfo) {
            data.askBehind(connection);
        }
        connection.flush();
    }

    private void rejected(List<CallInFlight> group, JedisDataException error, boolean byHash) {
        if (byHash && String.valueOf(error.getMessage()).startsWith("NOSCRIPT")) {
            sendsHashes = false;
            group.forEach(this::postpone);
        } else if (group.size() > 1) {
            sharesCalls = false;
            group.forEach(this::postpone);
        } else {
            failed(group.getFirst(), error);
        }
    }

    private void failed(CallInFlight entry, JedisDataException error) {
        Command command = entry.command();
        ErrorReply met = ErrorReply.of(error).met(command.verb());
        ErrorReply named = met.concerns() == Concern.CALL ? met.among(scripts.keysOf(command)) : met;
        note(command, named);
        settle(entry, named.answer());
    }

    private void replied(List<CallInFlight> group, @Nullable Object reply, List<CallInFlight> awaitingEvidence) {
        long receivedNanos = data.now();
        Verb verb = group.getFirst().command().verb();
        List<ScriptReply> replies = scripts.replies(verb, group.size(), reply);
        for (int i = 0; i < group.size(); i++) {
            CallInFlight entry = group.get(i);
            entry.reply = replies.get(i);
            entry.sentNanos = group.getFirst().sentNanos;
            entry.receivedNanos = receivedNanos;
            if (entry.reply.isError()) {
                failed(entry, connection.explain(new JedisDataException(entry.reply.rest())));
            } else if (entry.reply.isRefusal()
                    && !Collections.disjoint(postponed, entry.command().resources())) {
                postpone(entry); // It ran ahead of an earlier command for its lock, which may be why it was refused.
            } else if (scripts.isEvidence(verb)) {
                awaitingEvidence.add(entry);
            } else {
                answer(entry, data.mandateOnly());
            }
        }
    }

    private void answerWithEvidence(Command first, List<CallInFlight> entries) {
        String refusalByRole = data.readBehind(connection);
        if (!refusalByRole.isEmpty()) {
            note(first, ErrorReply.ofRole(refusalByRole));
        }
        CallInFlight previous = null;
        Evidence evidence = Evidence.NONE;
        for (CallInFlight entry : entries) {
            // Most commands of a call have the same reply.
            if (previous == null
                    || previous.receivedNanos != entry.receivedNanos
                    || !previous.reply.equals(entry.reply)) {
                previous = entry;
                evidence = data.readEvidence(entry.reply, entry.sentNanos, entry.receivedNanos);
            }
            answer(entry, evidence);
        }
    }

    private void answer(CallInFlight entry, Evidence evidence) {
        Answer answer = scripts.answer(entry.command(), entry.reply);
        if (answer.outcome() == Outcome.INELIGIBLE) {
            note(entry.command(), ErrorReply.ofScript(answer));
        }
        settle(entry, answer.withEvidence(evidence));
    }

    private void postpone(CallInFlight entry) {
        postponed.addAll(entry.command().resources());
    }

    /**
     * Whether a later command of the same token has run, so that this one must not be sent again. A grant after its own
     * release would leave a key that nobody removes.
     */
    private boolean isOvertaken(int index) {
        List<Token> tokens = sinceRejection.get(index).command().tokens();
        return sinceRejection.subList(index + 1, sinceRejection.size()).stream()
                .anyMatch(later -> later.answer != null
                        && !Collections.disjoint(tokens, later.command().tokens()));
    }

    private void settle(CallInFlight entry, Answer answer) {
        entry.answer = answer;
        hasGranted |= answer.outcome() == Outcome.GRANTED;
        callbacks.answer(entry.call, answer);
    }

    private void note(Command command, ErrorReply error) {
        if (refusal == null || refusal.error().concerns().compareTo(error.concerns()) < 0) {
            refusal = new Refusal(command, error);
        }
    }

    /** A call and its progress. */
    private static final class CallInFlight {

        private final Call call;
        private ScriptReply reply = ScriptReply.NONE;
        private long sentNanos;
        private long receivedNanos;
        private @Nullable Answer answer;

        CallInFlight(Call call) {
            this.call = call;
        }

        Command command() {
            return call.command();
        }
    }
}
