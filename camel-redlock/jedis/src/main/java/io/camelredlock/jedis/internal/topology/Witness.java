// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.connection.Cause;
import io.camelredlock.jedis.internal.connection.NodeAddress;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.Poller;
import io.camelredlock.jedis.internal.connection.TroubleLog;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Asks one Sentinel or cluster node again and again. Each witness has its own connection and thread, so a frozen one delays no other.
 *
 * @param <V> what the witness knows about the masters
 */
final class Witness<V> {

    /** The commands for one kind of witness. Both methods throw a {@link JedisException} that says what is wrong. */
    interface Query<V> {

        void greet(NodeConnection connection);

        V ask(NodeConnection connection, long askedNanos);
    }

    private final NodeAddress address;
    private final TopologySettings settings;
    private final Query<V> query;
    private final Runnable whenAsked;
    private final Poller poller;
    private final TroubleLog trouble;
    private volatile @Nullable NodeConnection connection;
    private volatile @Nullable V view;
    private boolean hasAnswered;

    Witness(NodeAddress address, TopologySettings settings, Query<V> query, Runnable whenAsked) {
        this.address = address;
        this.settings = settings;
        this.query = query;
        this.whenAsked = whenAsked;
        this.poller = new Poller(settings.threads(), settings.witnessPeriod(), this::poll);
        this.trouble = new TroubleLog("Witness " + address, "names no master", "answers again");
    }

    /** The latest answer, however old it is. */
    Optional<V> view() {
        return Optional.ofNullable(view);
    }

    /** Whether the first attempt to ask is still under way. */
    boolean isPending() {
        return view == null && trouble.cause().isEmpty();
    }

    /** Describes the latest failure or answer for an operator. */
    String describe(Function<V, String> answer) {
        String cause = trouble.cause();
        return address + ": " + (cause.isEmpty() ? view().map(answer).orElse("no answer yet") : cause);
    }

    void start() {
        poller.start();
    }

    void hurry() {
        poller.hurry();
    }

    void close() {
        poller.close();
        disconnect();
    }

    private void poll() {
        boolean wasConnected = connection != null;
        try {
            NodeConnection open = connect();
            view = query.ask(open, settings.now());
            hasAnswered = true;
            trouble.over();
        } catch (RuntimeException failure) {
            disconnect();
            if (wasConnected) {
                // Servers close idle connections and those with expired tokens, so report only a failed new one.
                poller.hurry();
            } else if (!poller.isClosed()) {
                trouble.failing(Cause.of(failure), settings.now());
            }
        }
        whenAsked.run();
    }

    private NodeConnection connect() {
        NodeConnection open = connection;
        if (open == null) {
            open = new NodeConnection(address, settings.jedis(), !address.tls() && !hasAnswered);
            connection = open;
            if (poller.isClosed()) {
                throw new JedisConnectionException("closed");
            }
            open.open();
            query.greet(open);
        }
        return open;
    }

    private void disconnect() {
        NodeConnection open = connection;
        connection = null;
        if (open != null) {
            open.close();
        }
    }
}
