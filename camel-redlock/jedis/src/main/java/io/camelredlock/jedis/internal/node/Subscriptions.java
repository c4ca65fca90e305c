// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Ticker;
import io.camelredlock.jedis.internal.connection.Backoff;
import io.camelredlock.jedis.internal.connection.ConnectionFailureText;
import io.camelredlock.jedis.internal.connection.Credentials;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.NodeSettings;
import io.camelredlock.jedis.internal.connection.ProblemLog;
import io.camelredlock.jedis.internal.connection.RedisCommand;
import io.camelredlock.jedis.internal.options.NodeAddress;
import io.camelredlock.jedis.internal.script.KeyNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Receives release notifications on its own connection and thread, which start with the first subscription.
 *
 * <p>This thread reads, and the node's thread writes, so a full socket never blocks a caller. JedisPubSub does not fit:
 * it allows only one writer, and without a read timeout it never notices a vanished server.
 */
final class Subscriptions implements Runnable {

    /**
     * The server and user of the command connection. A subscribed connection cannot send AUTH, so a new user needs a
     * new one.
     */
    record Target(NodeAddress address, String runId, Credentials credentials) {}

    private static final Logger LOG = LoggerFactory.getLogger(Subscriptions.class);

    /** The time between two pings on a connection without channels, to which Redis's idle timeout applies. */
    private static final long PING_PERIOD_NANOS = Duration.ofSeconds(1).toNanos();

    /**
     * The time between two pings on a connection with channels. It is long, because some services charge for each
     * command, and a dead subscription only makes waiters poll.
     */
    private static final long SUBSCRIBED_PING_PERIOD_NANOS =
            Duration.ofSeconds(3).toNanos();

    /** The silence after which the connection counts as dead. Two pings have then gone unanswered. */
    private static final int READ_TIMEOUT_MILLIS = 8_000;

    /** Longer than the backoff, because only an operator can add a missing permission. */
    private static final long PAUSE_AFTER_REFUSAL_NANOS = Duration.ofSeconds(5).toNanos();

    private final String name;
    private final Handshake handshake;
    private final EngineNotifier callbacks;
    private final KeyNames keys;
    private final Ticker ticker;
    private final CallQueue queue;
    private final ProblemLog problems;
    private final Backoff backoff = new Backoff(new SplittableRandom());
    private final Map<String, Resource> wanted = new ConcurrentHashMap<>();
    private final Set<String> changed = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;
    private volatile @Nullable Target target;
    private volatile @Nullable Thread listener;
    private volatile @Nullable NodeConnection connection;
    private @Nullable NodeConnection writable;
    private long pingedNanos;
    private int refusals;

    Subscriptions(String name, Handshake handshake, EngineNotifier callbacks, NodeSettings settings, CallQueue queue) {
        this.name = name;
        this.handshake = handshake;
        this.callbacks = callbacks;
        this.keys = new KeyNames(settings);
        this.ticker = settings.ticker();
        this.queue = queue;
        this.problems = new ProblemLog(
                "Node " + name, "sends no release notifications, so waiters poll", "sends release notifications again");
    }

    /** Requests a subscription, which the node's thread sends. */
    void watch(Resource resource) {
        String channel = keys.own(resource);
        wanted.put(channel, resource);
        changed.add(channel);
    }

    void unwatch(Resource resource) {
        String channel = keys.own(resource);
        wanted.remove(channel);
        changed.add(channel);
    }

    /** Sends the pending changes and a ping. The node's thread calls this. */
    synchronized void tend(long nowNanos) {
        NodeConnection present = writable;
        if (present == null) {
            changed.clear(); // A new connection subscribes to all wanted channels.
            return;
        }
        boolean isPingDue =
                nowNanos - pingedNanos >= (wanted.isEmpty() ? PING_PERIOD_NANOS : SUBSCRIBED_PING_PERIOD_NANOS);
        if (!isPingDue && changed.isEmpty()) {
            return;
        }
        try {
            write(present, isPingDue);
            pingedNanos = nowNanos;
        } catch (JedisConnectionException broken) {
            present.close(); // The reading thread notices and reconnects.
        }
    }

    /** Listens until {@link #close}. */
    @Override
    public void run() {
        listener = Thread.currentThread();
        while (!isClosed) {
            try {
                listen();
            } catch (RuntimeException | Error failure) {
                lost(failure);
            }
        }
    }

    /** Logs that the thread could not start. */
    void refused(Throwable cause) {
        problems.failing("its thread cannot be started: " + cause, ticker.nanosNotAhead());
    }

    /** Ends {@link #run} soon. */
    void close() {
        isClosed = true;
        disconnect();
    }

    /** Moves the subscriptions if the target has changed. */
    void follow(Target next) {
        if (!next.equals(target)) {
            target = next;
            disconnect();
        }
    }

    private void disconnect() {
        NodeConnection present = connection;
        if (present != null) {
            present.close();
        }
        LockSupport.unpark(listener);
    }

    private void listen() {
        Target server = target;
        if (server == null) {
            pause(PING_PERIOD_NANOS);
            return;
        }
        try (NodeConnection fresh = handshake.newConnection(server.address())) {
            connection = fresh;
            if (isClosed || !server.equals(target)) {
                return; // The other thread closed the previous connection, not this one.
            }
            handshake.forSubscriptions(fresh, server.credentials());
            fresh.setSoTimeout(READ_TIMEOUT_MILLIS);
            begin(fresh);
            while (!isClosed) {
                receive(fresh.read());
            }
        }
    }

    private synchronized void begin(NodeConnection fresh) {
        changed.clear();
        changed.addAll(wanted.keySet());
        write(fresh, true);
        writable = fresh;
    }

    /**
     * Writes the changes of the subscriptions, and a ping if one is due. It sends a repeated subscription again,
     * because the caller waits for its confirmation.
     */
    private void write(NodeConnection to, boolean isPingDue) {
        List<String> subscribe = new ArrayList<>();
        List<String> unsubscribe = new ArrayList<>();
        for (String channel : List.copyOf(changed)) {
            changed.remove(channel); // Removed first, so that a concurrent change is not lost.
            (wanted.containsKey(channel) ? subscribe : unsubscribe).add(channel);
        }
        if (!subscribe.isEmpty()) {
            to.send(RedisCommand.SUBSCRIBE, subscribe.toArray(new String[0]));
        }
        if (!unsubscribe.isEmpty()) {
            to.send(RedisCommand.UNSUBSCRIBE, unsubscribe.toArray(new String[0]));
        }
        if (isPingDue) {
            to.send(RedisCommand.PING);
        }
        to.flush();
    }

    private void receive(@Nullable Object reply) {
        if (reply instanceof JedisDataException refusal) {
            throw refusal;
        }
        backoff.reset();
        refusals = 0;
        problems.over();
        if (reply instanceof List<?> message
                && message.size() > 1
                && message.get(0) instanceof byte[] kind
                && message.get(1) instanceof byte[] channel) {
            dispatch(new String(kind, UTF_8), wanted.get(new String(channel, UTF_8)), message.getLast());
        }
    }

    private void dispatch(String kind, @Nullable Resource resource, @Nullable Object payload) {
        if (resource == null) {
            return; // The reply to a ping, or a channel that is no longer wanted.
        }
        if (kind.equals("subscribe")) {
            callbacks.watching(resource);
        } else if (kind.equals("message") && payload instanceof byte[] text) {
            callbacks.published(resource, new String(text, UTF_8));
        }
    }

    private void lost(Throwable failure) {
        synchronized (this) {
            writable = null;
        }
        if (isClosed) {
            return;
        }
        String cause = ConnectionFailureText.of(failure);
        LOG.debug("{} sends no release notifications for now: {}", name, cause);
        boolean isRefused = failure instanceof JedisDataException;
        if ((isRefused && countRefusal()) || !(failure instanceof JedisException)) {
            problems.failing(cause, ticker.nanosNotAhead());
        }
        pause(isRefused ? PAUSE_AFTER_REFUSAL_NANOS : backoff.takePauseNanos());
    }

    /**
     * Counts a refusal, and returns whether to log it: it has recurred while the command connection works. If that
     * fails too, it logs the cause itself.
     */
    private boolean countRefusal() {
        return ++refusals > 1 && queue.state().isVoting();
    }

    private void pause(long nanos) {
        LockSupport.parkNanos(this, nanos);
        Thread.interrupted(); // an interrupt would turn every later pause into a spin; only close() ends a node
    }
}
