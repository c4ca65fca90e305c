// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.connection.ConnectionFailureText;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.Poller;
import io.camelredlock.jedis.internal.connection.ProblemLog;
import io.camelredlock.jedis.internal.options.NodeAddress;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Asks one <i>witness</i>, which is a Sentinel or a cluster node, again and again who the master is. Each witness has
 * its own connection and thread, so a frozen one delays no other.
 *
 * @param <V> what the witness knows about the masters
 */
final class WitnessPoller<V> {

    /**
     * The commands that ask a Sentinel or a cluster node. Both methods throw a {@link JedisException} that says what is
     * wrong.
     */
    interface Query<V> {

        void greet(NodeConnection connection);

        V ask(NodeConnection connection, long askedNanos);
    }

    /** Receives the result of each question on the thread of the witness. The view is null if the question failed. */
    interface Listener<V> {

        void asked(WitnessPoller<V> witness, @Nullable V view, long askedNanos);
    }

    private final NodeAddress address;
    private final TopologySettings settings;
    private final Query<V> query;
    private final Listener<V> listener;
    private final Poller poller;
    private final ProblemLog log;
    private final boolean isConfigured;
    private volatile @Nullable NodeConnection connection;
    private volatile String failure = "";
    private volatile boolean mustReconnect;
    private boolean hasAnswered;

    /**
     * An address that is not configured is one of several that a node announces, so it may fail from the start without
     * a warning.
     */
    WitnessPoller(
            NodeAddress address,
            boolean isConfigured,
            TopologySettings settings,
            Query<V> query,
            Listener<V> listener) {
        this.address = address;
        this.isConfigured = isConfigured;
        this.settings = settings;
        this.query = query;
        this.listener = listener;
        this.poller = new Poller(settings.threads(), settings.witnessPeriod(), this::poll);
        this.log = new ProblemLog("Server " + address, "cannot be asked for the master", "answers again");
    }

    NodeAddress address() {
        return address;
    }

    boolean isFailing() {
        return !failure.isEmpty();
    }

    /** Tells an operator why the latest question failed, or else what the answer was. */
    String describe(String answer) {
        String cause = failure;
        return address + ": " + (cause.isEmpty() ? answer : cause);
    }

    /** Uses a new connection, and so a new look-up, for the next question. */
    void reconnect() {
        mustReconnect = true;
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
        if (mustReconnect) {
            mustReconnect = false;
            disconnect();
        }
        boolean wasConnected = connection != null;
        long askedNanos = 0;
        V view = null;
        try {
            NodeConnection open = connect();
            askedNanos = settings.now();
            view = query.ask(open, askedNanos);
            hasAnswered = true;
            failure = "";
            log.over();
        } catch (RuntimeException broken) {
            disconnect();
            if (wasConnected || poller.isClosed()) {
                // Servers close idle connections and those with expired tokens, so report only a failed new one.
                poller.hurry();
                return;
            }
            failed(ConnectionFailureText.of(broken));
        }
        listener.asked(this, view, askedNanos);
    }

    private void failed(String cause) {
        failure = cause;
        if (isConfigured || hasAnswered) {
            log.failing(cause, settings.now());
        }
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
