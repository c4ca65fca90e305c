// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Call;
import io.camelredlock.core.Command;
import io.camelredlock.core.Node;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Token;
import io.camelredlock.core.Verb;
import io.camelredlock.jedis.internal.connection.CommandPipeline;
import io.camelredlock.jedis.internal.data.DataCheck;
import io.camelredlock.jedis.internal.script.NodeSettings;
import io.camelredlock.jedis.internal.script.ScriptCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import redis.clients.jedis.CommandArguments;

/**
 * Runs batches against a fixed reply, so that the JVM has loaded and linked their code before the first takeover of a
 * standby needs it. The engine rehearses its own part.
 */
public final class BatchRehearsal implements CommandPipeline {

    private static final AtomicBoolean PLAYED = new AtomicBoolean();
    private static final String NAME = "rehearsal";

    private BatchRehearsal() {}

    /** Rehearses on the calling thread, unless this JVM has done so. The node sends nothing. */
    public static void once(NodeSettings settings, Node node) {
        if (!PLAYED.getAndSet(true)) {
            play(settings, node);
        }
    }

    /** Acquires and releases, and returns the answers. */
    static List<Answer> play(NodeSettings settings, Node node) {
        List<Resource> resources = List.of(Resource.leadership(NAME));
        List<Answer> answers = new ArrayList<>();
        for (Verb verb : List.of(Verb.ACQUIRE, Verb.RELEASE)) {
            Call call = new Call(
                    new Command(verb, resources, List.of(new Token(NAME)), 1, List.of(1L), NAME), answers::add);
            new Batch(List.of(call), new ScriptCalls(settings), new DataCheck(settings), new Callbacks(node))
                    .run(new BatchRehearsal());
        }
        return answers;
    }

    @Override
    public void sendCommand(CommandArguments command) {}

    @Override
    public void flush() {}

    @Override
    public Object read() {
        return "OK 1 - 0 ".getBytes(US_ASCII);
    }
}
