// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Call;
import io.camelredlock.core.Command;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.internal.connection.CredentialsSource;
import io.camelredlock.jedis.internal.connection.NodeAddress;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.data.DataCheck;
import io.camelredlock.jedis.internal.node.Batch;
import io.camelredlock.jedis.internal.node.Callbacks;
import io.camelredlock.jedis.internal.node.Handshake;
import io.camelredlock.jedis.internal.script.NodeSettings;
import io.camelredlock.jedis.internal.script.ScriptCalls;
import java.util.ArrayList;
import java.util.List;

/** One connection to a node, begun as a session begins it, but which does nothing by itself: a test says when it looks and asks. */
final class PassiveSession implements AutoCloseable {

    private final NodeConnection connection;
    private final ScriptCalls scripts;
    private final Callbacks callbacks;
    private final DataCheck memory;

    PassiveSession(JedisOptions options, RedlockOptions engine) {
        this(new NodeSettings(options, engine, Runnable::run, Conversation.TICKER));
    }

    PassiveSession(NodeSettings settings) {
        JedisOptions options = settings.jedis();
        Handshake handshake =
                new Handshake(options, new CredentialsSource(options, Runnable::run, Conversation.TICKER));
        connection = handshake.newConnection(
                NodeAddress.parse("nodes", options.nodes().get(0)));
        scripts = new ScriptCalls(settings);
        callbacks = new Callbacks(JedisNodes.create(options, settings.engine(), Runnable::run, Conversation.TICKER)
                .get(0));
        memory = new DataCheck(settings);
        connection.open();
        memory.identify(handshake.forCommands(connection));
        handshake.loadScripts(connection);
        memory.look(connection);
    }

    /** Whether an answer since the last look came from another memory than that look. */
    boolean isDoubtful() {
        return memory.isDoubtful();
    }

    Answer ask(Command command) {
        List<Answer> answers = new ArrayList<>();
        Call call = new Call(command, answers::add);
        assertThat(call.begin()).isTrue();
        new Batch(List.of(call), scripts, memory, callbacks).run(connection);
        return answers.get(0);
    }

    @Override
    public void close() {
        connection.close();
    }
}
