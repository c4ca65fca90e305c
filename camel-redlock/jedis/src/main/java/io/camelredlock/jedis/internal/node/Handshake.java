// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.WireProtocol;
import io.camelredlock.jedis.internal.connection.Credentials;
import io.camelredlock.jedis.internal.connection.CredentialsSource;
import io.camelredlock.jedis.internal.connection.ErrorReply;
import io.camelredlock.jedis.internal.connection.ErrorReply.Concern;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.NodeInfo;
import io.camelredlock.jedis.internal.connection.RedisCommand;
import io.camelredlock.jedis.internal.options.NodeAddress;
import io.camelredlock.jedis.internal.script.Scripts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Prepares each new connection of one node: it logs in, and for commands also selects the database, reads the INFO that
 * shows whether the server may vote, and loads the scripts. The first commands take one round trip together.
 */
public final class Handshake {

    private final CredentialsSource credentials;
    private final JedisOptions options;
    private volatile boolean hasAnswered;

    public Handshake(JedisOptions options, CredentialsSource credentials) {
        this.credentials = credentials;
        this.options = options;
    }

    /** Creates an unopened connection. Once the node has answered without TLS, errors no longer suggest TLS. */
    public NodeConnection newConnection(NodeAddress address) {
        return new NodeConnection(address, options, !address.tls() && !hasAnswered);
    }

    /** Opens a connection for commands, authenticates and inspects the server. */
    public NodeInfo forCommands(NodeConnection connection) {
        Credentials user = credentials.fetch();
        greet(connection, user);
        boolean hasDatabase = options.database() > 0;
        if (hasDatabase) {
            connection.send(RedisCommand.SELECT, Integer.toString(options.database()));
        }
        int questions = askAll(connection);
        connection.flush();
        readGreeting(connection, user);
        if (hasDatabase) {
            readOk(connection);
        }
        NodeInfo found = NodeInfo.of(readAny(connection, questions));
        hasAnswered = true;
        return found;
    }

    /**
     * Loads the scripts; a server that refuses gets their text with the first call. This is a separate step because the
     * first write must be small: otherwise the client misses the error of a server that closes unauthenticated
     * connections.
     */
    public void loadScripts(NodeConnection connection) {
        if (options.proxy()) {
            return;
        }
        for (Scripts.Script script : Scripts.all()) {
            connection.sendCommand(
                    new CommandArguments(RedisCommand.SCRIPT).add("LOAD").add(script.text()));
        }
        connection.flush();
        readAny(connection, Scripts.all().size());
    }

    /** Opens a connection for subscriptions. */
    void forSubscriptions(NodeConnection connection, Credentials user) {
        greet(connection, user);
        connection.flush();
        readGreeting(connection, user);
    }

    /** Authenticates an open connection again if the credentials have changed, and returns the refusal. */
    Optional<JedisDataException> renew(NodeConnection connection) {
        return connection.authenticate(credentials.latest());
    }

    /** Inspects the server again. */
    NodeInfo inspect(NodeConnection connection) {
        int questions = askAll(connection);
        connection.flush();
        return NodeInfo.of(readAny(connection, questions));
    }

    /** Checks that the server is alive and still a master. */
    NodeInfo check(NodeConnection connection) {
        ask(connection, "replication");
        connection.flush();
        return NodeInfo.of(readAny(connection, 1));
    }

    /** Returns the number of replies to expect. */
    private int askAll(NodeConnection connection) {
        List<String> sections = options.proxy() ? List.of("") : List.of("server", "replication", "persistence");
        sections.forEach(section -> ask(connection, section));
        return sections.size();
    }

    /** Proxies support PING but not INFO. */
    private void ask(NodeConnection connection, String section) {
        if (options.proxy()) {
            connection.send(RedisCommand.PING);
        } else {
            connection.send(RedisCommand.INFO, section);
        }
    }

    private void greet(NodeConnection connection, Credentials user) {
        connection.open();
        if (options.passwordOptional()) {
            // This takes a round trip of its own, because a refusal needs a further question.
            connection.authenticate(user).ifPresent(Handshake::fail);
        } else if (!user.isEmpty()) {
            connection.sendAuth(user);
        }
        if (isResp3()) {
            connection.send(RedisCommand.HELLO, "3"); // The server refuses HELLO before AUTH.
        }
        if (hasName()) {
            connection.send(RedisCommand.CLIENT, "SETNAME", options.clientName());
        }
    }

    private void readGreeting(NodeConnection connection, Credentials user) {
        if (!options.passwordOptional() && !user.isEmpty()) {
            connection.readAuth(user).ifPresent(Handshake::fail);
        }
        if (isResp3()) {
            readOk(connection);
        }
        if (hasName()) {
            readAny(connection, 1); // The name is optional, and some users may not set it.
        }
    }

    private static void fail(JedisDataException refusal) {
        throw refusal;
    }

    private boolean isResp3() {
        return options.protocol() == WireProtocol.RESP3;
    }

    private boolean hasName() {
        return !options.clientName().isEmpty() && !options.proxy();
    }

    private static void readOk(NodeConnection connection) {
        if (connection.read() instanceof JedisDataException refused) {
            throw refused;
        }
    }

    /** Throws errors that make the connection useless, and returns others as values. */
    private static List<@Nullable Object> readAny(NodeConnection connection, int replies) {
        List<@Nullable Object> read = new ArrayList<>();
        for (int i = 0; i < replies; i++) {
            Object reply = connection.read();
            if (reply instanceof JedisDataException error
                    && ErrorReply.of(error).concerns() == Concern.CONNECTION) {
                throw error;
            }
            read.add(reply);
        }
        return read;
    }
}
