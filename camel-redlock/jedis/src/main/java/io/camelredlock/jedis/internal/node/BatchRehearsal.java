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
import io.camelredlock.jedis.internal.connection.NodeAddress;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.data.DataCheck;
import io.camelredlock.jedis.internal.script.NodeSettings;
import io.camelredlock.jedis.internal.script.ScriptCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import redis.clients.jedis.CommandArguments;

/**
 * Runs batches on a connection that leads nowhere, so that the JVM has loaded and linked their code before the first takeover of a
 * standby needs it. The engine rehearses its own part.
 */
public final class BatchRehearsal {

    private static final AtomicBoolean PLAYED = new AtomicBoolean();
    private static final String NAME = "rehearsal";

    private final Node node;
    private final ScriptCalls scripts;
    private final DataCheck data;
    private final NodeConnection connection;

    /** The node only checks names and appears in the log. */
    BatchRehearsal(NodeSettings settings, Node node) {
        this.node = node;
        this.scripts = new ScriptCalls(settings);
        this.data = new DataCheck(settings);
        this.connection = new ScriptedConnection(settings);
    }

    /** Rehearses on the calling thread, unless this JVM has done so. */
    public static void once(NodeSettings settings, Node node) {
        if (!PLAYED.getAndSet(true)) {
            new BatchRehearsal(settings, node).play();
        }
    }

    /** Acquires and releases, and returns the answers. */
    List<Answer> play() {
        Resource resource = Resource.leadership(NAME);
        List<Answer> answers = new ArrayList<>();
        node.check(resource);
        for (Verb verb : List.of(Verb.ACQUIRE, Verb.RELEASE)) {
            Command command = new Command(verb, List.of(resource), List.of(new Token(NAME)), 1, List.of(1L), NAME);
            new Batch(List.of(new Call(command, answers::add)), scripts, data, new Callbacks(node)).run(connection);
        }
        return answers;
    }

    /** Never opens its socket. It discards each command and replies with success. */
    private static final class ScriptedConnection extends NodeConnection {

        ScriptedConnection(NodeSettings settings) {
            super(NodeAddress.parse("nodes", NAME + ":1"), settings.jedis());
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
}
