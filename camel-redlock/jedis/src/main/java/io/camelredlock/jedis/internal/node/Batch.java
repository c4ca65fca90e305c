// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Call;
import io.camelredlock.core.Command;
import io.camelredlock.core.Outcome;
import io.camelredlock.jedis.internal.connection.ErrorReply;
import io.camelredlock.jedis.internal.connection.ErrorReply.Concern;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.NodeInfo;
import io.camelredlock.jedis.internal.data.DataCheck;
import io.camelredlock.jedis.internal.script.ScriptCalls;
import io.camelredlock.jedis.internal.script.ScriptReply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Calls that go to a node together: all are written, then flushed once, then their replies are read in order. Each call is answered
 * as soon as its reply is there, or, if the reply shows the node's data, once the node has said behind them all what it is
 * (S-T2). Used once, by the node's thread.
 */
public final class Batch {

    /** An error reply and the command that met it. */
    record Refusal(Command command, ErrorReply error) {}

    /** An answer that waits for what stands behind it. */
    private record Shown(int index, Answer answer, ScriptReply reply, long receivedNanos) {}

    private final List<Call> calls;
    private final ScriptCalls scripts;
    private final DataCheck data;
    private final Callbacks callbacks;
    private final boolean[] isAnswered;
    private @Nullable Refusal trouble;
    private boolean hasGranted;

    /** The calls must have begun. */
    public Batch(List<Call> calls, ScriptCalls scripts, DataCheck data, Callbacks callbacks) {
        this.calls = calls;
        this.scripts = scripts;
        this.data = data;
        this.callbacks = callbacks;
        this.isAnswered = new boolean[calls.size()];
    }

    public void run(NodeConnection connection) {
        List<Integer> all = IntStream.range(0, calls.size()).boxed().toList();
        List<Integer> unknown = exchange(all, scripts::byHash, connection);
        if (!unknown.isEmpty()) {
            runWhole(unknown, connection);
        }
    }

    /** What was written or at least begun, and has no answer. */
    List<Call> unanswered() {
        List<Call> open = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            if (!isAnswered[i]) {
                open.add(calls.get(i));
            }
        }
        return open;
    }

    /** The error reply with the widest consequences, if there was one. */
    @Nullable
    Refusal trouble() {
        return trouble;
    }

    /** Whether the node granted something. */
    boolean hasGranted() {
        return hasGranted;
    }

    /** Sends these calls in this form and answers them; those whose script the node does not know are left over. */
    private List<Integer> exchange(
            List<Integer> indexes, Function<Command, CommandArguments> form, NodeConnection connection) {
        long sentNanos = data.now(); // first: the buffer sends itself whenever it is full
        boolean isShown = false;
        for (int i : indexes) {
            connection.sendCommand(form.apply(command(i)));
            isShown |= scripts.isEvidence(command(i).verb());
        }
        if (isShown) {
            data.askBehind(connection);
        }
        connection.flush();
        List<Integer> unknown = new ArrayList<>(0);
        List<Shown> shown = read(indexes, connection, unknown);
        if (isShown) {
            settle(shown, sentNanos, data.readBehind(connection));
        }
        return unknown;
    }

    private List<Shown> read(List<Integer> indexes, NodeConnection connection, List<Integer> unknown) {
        List<Shown> shown = new ArrayList<>();
        for (int i : indexes) {
            Object reply = connection.read();
            if (isUnknownScript(reply)) {
                unknown.add(i);
            } else if (scripts.isEvidence(command(i).verb()) && !(reply instanceof JedisDataException)) {
                ScriptReply said = ScriptReply.of(reply);
                shown.add(new Shown(i, answer(i, reply, said), said, data.now()));
            } else {
                settle(i, answer(i, reply, ScriptReply.of(reply)).withEvidence(data.mandateOnly()));
            }
        }
        return shown;
    }

    private void settle(List<Shown> shown, long sentNanos, NodeInfo behind) {
        if (!behind.mayVote()) {
            note(command(0), ErrorReply.ofRole(behind.refusal()));
        }
        for (Shown each : shown) {
            settle(
                    each.index(),
                    each.answer().withEvidence(data.evidence(each.reply(), sentNanos, each.receivedNanos())));
        }
    }

    /** The node forgot scripts, so these were not executed. They are sent again, in their order, unless one has been overtaken. */
    private void runWhole(List<Integer> unknown, NodeConnection connection) {
        List<Integer> again = new ArrayList<>();
        for (int i : unknown) {
            if (isOvertaken(i)) {
                settle(
                        i,
                        Answer.failed(
                                "the node forgot the script, and has meanwhile executed a later command of this token"));
            } else {
                again.add(i);
            }
        }
        exchange(again, scripts::whole, connection);
    }

    /** A grant after its own release would be a key that nobody removes. */
    private boolean isOvertaken(int index) {
        for (int later = index + 1; later < calls.size(); later++) {
            if (isAnswered[later] && sharesToken(index, later)) {
                return true;
            }
        }
        return false;
    }

    private boolean sharesToken(int one, int other) {
        return !Collections.disjoint(command(one).tokens(), command(other).tokens());
    }

    private void settle(int index, Answer answer) {
        isAnswered[index] = true;
        callbacks.answer(calls.get(index), answer);
    }

    private Answer answer(int index, @Nullable Object reply, ScriptReply said) {
        Command command = command(index);
        if (reply instanceof JedisDataException error) {
            ErrorReply met = ErrorReply.of(error).met(command.verb());
            ErrorReply named = met.concerns() == Concern.CALL ? met.among(scripts.keysOf(command)) : met;
            note(command, named);
            return named.answer();
        }
        Answer answer = scripts.answer(command, said);
        if (answer.outcome() == Outcome.INELIGIBLE) {
            note(command, ErrorReply.ofScript(answer));
        }
        hasGranted |= answer.outcome() == Outcome.GRANTED;
        return answer;
    }

    private Command command(int index) {
        return calls.get(index).command();
    }

    private void note(Command command, ErrorReply error) {
        if (trouble == null || trouble.error().concerns().compareTo(error.concerns()) < 0) {
            trouble = new Refusal(command, error);
        }
    }

    private static boolean isUnknownScript(@Nullable Object reply) {
        return reply instanceof JedisDataException error
                && String.valueOf(error.getMessage()).startsWith("NOSCRIPT");
    }
}
