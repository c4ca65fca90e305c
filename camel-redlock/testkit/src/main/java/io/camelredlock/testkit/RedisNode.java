// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import io.camelredlock.testkit.internal.server.ControlClient;
import io.camelredlock.testkit.internal.server.Server;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * One Redis server: its faults, and a control client that inspects it independently of the system under test. The
 * control client opens a direct connection per call and waits at most two seconds for a reply.
 *
 * <p>Any thread may read, but only one thread at a time may inject faults.
 */
public final class RedisNode {

    private static final int MOST_FLUSHES = 10;

    private final Server server;
    private final @Nullable FaultProxy proxy;
    private final String password;
    private final Consumer<Jedis> marker;
    private volatile boolean frozen;

    RedisNode(Server server, String password, Consumer<Jedis> marker, boolean proxied) {
        this.server = server;
        this.proxy = proxied ? newProxy() : null;
        this.marker = marker;
        this.password = password;
    }

    /** The host that clients connect to. */
    public String host() {
        return proxy == null ? server.host() : proxy.host();
    }

    /** The port that clients connect to; it stays the same over restarts. */
    public int port() {
        return proxy == null ? server.port() : proxy.port();
    }

    /** {@code host:port}. */
    public String address() {
        return host() + ":" + port();
    }

    /** Returns the process id, which changes with each restart. */
    public long pid() {
        return server.pid();
    }

    /** Returns whether the process exists, frozen or not. */
    public boolean isRunning() {
        return server.isRunning();
    }

    /** Returns whether the node is frozen. */
    public boolean isFrozen() {
        return frozen;
    }

    /** Whether the node answers a PING of the control client in time. */
    public boolean isAnswering() {
        try (Jedis jedis = jedis()) {
            return jedis.ping().equals("PONG");
        } catch (JedisException dead) {
            return false;
        }
    }

    /**
     * Stops the process (SIGSTOP). The kernel still accepts connections, but nothing is answered until {@link #thaw}.
     */
    public void freeze() {
        server.freeze();
        frozen = true;
    }

    /** Resumes the process (SIGCONT). It first executes the queued commands, even those of disconnected clients. */
    public void thaw() {
        server.thaw();
        frozen = false;
    }

    /** Kills the process (SIGKILL), frozen or not, and waits until it has exited. */
    public void kill() {
        server.kill();
        frozen = false;
    }

    /** Restarts the killed node on its port with the data on its disk. By default a node writes none. */
    public void restart() {
        requireDead();
        server.restart();
    }

    /** Restarts the killed node on its port, without data and without the marker of {@link #markKnownEmpty}. */
    public void restartEmpty() {
        requireDead();
        server.restartEmpty();
    }

    /**
     * Cuts all clients off, without closing anything, until {@link #reconnect}; needs {@link
     * RedisNodes.Builder#proxied}.
     */
    public void cutOff() {
        proxy().cut();
    }

    /** Undoes {@link #cutOff} and delivers the bytes that were held back. */
    public void reconnect() {
        proxy().heal();
    }

    /** Returns the proxy in front of a {@link RedisNodes.Builder#proxied} node. */
    public FaultProxy proxy() {
        if (proxy == null) {
            throw new IllegalStateException(
                    "there is no proxy in front of node " + address() + "; ask for one with builder().proxied()");
        }
        return proxy;
    }

    /** Starts another proxy to this node. The caller closes it. */
    public FaultProxy newProxy() {
        return FaultProxy.to(server.host(), server.port());
    }

    /**
     * Marks an independent master as one that has never held a lock. Do not use it on a node that has just lost its
     * locks. {@link RedisNodes#recover} marks replicated masters.
     */
    public void markKnownEmpty() {
        try (Jedis jedis = jedis()) {
            marker.accept(jedis);
        }
    }

    /** A new connection straight to the node; the caller closes it. */
    public Jedis jedis() {
        return ControlClient.connect(server, password);
    }

    /** Runs the function on a new direct connection and returns its result. */
    public <T> T ask(Function<Jedis, T> question) {
        try (Jedis jedis = jedis()) {
            return question.apply(jedis);
        }
    }

    /**
     * Sends one command as it would be typed, such as {@code command("CONFIG", "SET", "maxclients", "10")}; texts of
     * the reply are strings.
     */
    public Object command(String name, String... arguments) {
        return SafeEncoder.encodeObject(ask(jedis -> jedis.sendCommand(() -> SafeEncoder.encode(name), arguments)));
    }

    /** The value of a string key, if it is there. */
    public Optional<String> get(String key) {
        return Optional.ofNullable(ask(jedis -> jedis.get(key)));
    }

    /** The time a key has left in milliseconds; -1 if it never expires, -2 if it is not there. */
    public long pttl(String key) {
        return ask(jedis -> jedis.pttl(key));
    }

    /** All keys, or those that match a pattern. */
    public Set<String> keys(String... patterns) {
        return ask(jedis -> jedis.keys(patterns.length == 0 ? "*" : patterns[0]));
    }

    /** How often the node has executed a command, such as {@code "set"}, since its start; inside scripts too. */
    public long calls(String command) {
        String statistics =
                field(ask(jedis -> jedis.info("commandstats")), "cmdstat_" + command.toLowerCase(Locale.ROOT));
        return statistics.isEmpty() ? 0 : Long.parseLong(statistics.split("[=,]", -1)[1]);
    }

    /** Returns a field of INFO, such as {@code "role"}, or an empty text if the node does not report it. */
    public String info(String field) {
        return field(ask(Jedis::info), field);
    }

    private static String field(String info, String field) {
        return info.lines()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.substring(field.length() + 1))
                .findAny()
                .orElse("");
    }

    /**
     * Lowers {@code maxmemory} for a moment, so that Redis evicts every key that its {@code maxmemory-policy} permits.
     *
     * @return the number of evicted keys, which is 0 under the default policy {@code noeviction}
     */
    public long evict() {
        long before = Long.parseLong(info("evicted_keys"));
        try (Jedis jedis = jedis()) {
            Map<String, String> settings = new HashMap<>(jedis.configGet("maxmemory-eviction-tenacity"));
            // Evict everything before the next command. Redis 6.0 has no such setting and always does.
            settings.keySet().forEach(tenacity -> jedis.configSet(tenacity, "100"));
            settings.putAll(jedis.configGet("maxmemory"));
            jedis.configSet("maxmemory", "1");
            jedis.ping();
            settings.forEach(jedis::configSet);
        }
        return Long.parseLong(info("evicted_keys")) - before;
    }

    /** Removes all keys and scripts. */
    public void flush() {
        try (Jedis jedis = jedis()) {
            jedis.flushAll();
            jedis.scriptFlush();
        }
    }

    /** Returns the server's log since its last start. */
    public String log() {
        return server.log();
    }

    /** The address. */
    @Override
    public String toString() {
        return address();
    }

    /** Undoes all faults and empties the node, as if it had just been started. */
    void recover(Runnable emptying) {
        if (proxy != null) {
            proxy.restore();
        }
        if (frozen) {
            thaw();
        }
        if (!isRunning()) {
            restartEmpty();
        }
        emptyAndMark(emptying, MOST_FLUSHES);
    }

    /** A thawed node first executes its queued commands, so it may have to be emptied again. */
    private void emptyAndMark(Runnable emptying, int attempts) {
        emptying.run();
        try {
            markKnownEmpty();
        } catch (IllegalStateException servedMeanwhile) {
            if (attempts == 1) {
                throw servedMeanwhile;
            }
            emptyAndMark(emptying, attempts - 1);
        }
    }

    void close() {
        if (proxy != null) {
            proxy.close();
        }
        server.close();
    }

    private void requireDead() {
        if (isRunning()) {
            throw new IllegalStateException("node " + address() + " is running; kill it before it is started again");
        }
    }
}
