// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.replication;

import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/**
 * Marks masters as known to be empty for whatever key prefix and database an engine of this JVM turns out to use. It
 * copies the marker of the default prefix, so a master that has lost its data, and with it that marker, still makes the
 * engine wait. Thread-safe.
 */
public final class FreshNodes {

    private static final String DEFAULT_PREFIX = "redlock:";
    private static final Logger LOG = LoggerFactory.getLogger(FreshNodes.class);
    private static final Pattern PORT = Pattern.compile(":\\d+(?=[,#]|$)");
    private static final Map<Object, FreshNodes> WATCHED = new ConcurrentHashMap<>();

    private record KeySpace(String prefix, int database) {}

    private final List<RedisNode> masters;
    private final String addresses;
    private final List<NodeLinks> links;
    private final Set<KeySpace> marked = new HashSet<>(Set.of(new KeySpace(DEFAULT_PREFIX, 0)));

    private FreshNodes(List<RedisNode> masters, String addresses, List<NodeLinks> links) {
        this.masters = masters;
        this.addresses = addresses;
        this.links = links;
    }

    /**
     * Starts afresh for masters that have just been emptied and marked for these prefixes. It marks them again for each
     * engine that has used them, because that may live on. {@code links} may grow later.
     */
    public static void watch(
            Object owner, List<RedisNode> masters, String addresses, List<NodeLinks> links, List<String> keyPrefixes) {
        if (keyPrefixes.contains(DEFAULT_PREFIX)) {
            FreshNodes fresh = new FreshNodes(masters, addresses, links);
            FreshNodes earlier = WATCHED.put(owner, fresh);
            if (earlier != null) {
                earlier.marked().forEach(fresh::markAgain);
            }
        }
    }

    /**
     * Removes all keys of a master, and in the same step renews the markers that would follow. A living engine that
     * found none would take that for a loss of data, and restore the locks that an earlier test has kept.
     */
    public static void empty(Object owner, RedisNode master, List<String> keyPrefixes) {
        FreshNodes watched = WATCHED.get(owner);
        Set<KeySpace> spaces = new HashSet<>(watched == null ? Set.of() : watched.marked());
        keyPrefixes.forEach(prefix -> spaces.add(new KeySpace(prefix, 0)));
        spaces.removeIf(keys -> !hasMarker(master, keys));
        if (spaces.isEmpty()) {
            master.flush();
            return;
        }
        String marker = KnownEmpty.newMarker(master);
        try (Jedis jedis = master.jedis()) {
            jedis.sendCommand(Command.MULTI);
            jedis.sendCommand(Command.FLUSHALL);
            for (KeySpace keys : spaces) {
                jedis.sendCommand(Command.SELECT, Integer.toString(keys.database()));
                jedis.sendCommand(Command.SET, KnownEmpty.nodeKeys(keys.prefix()) + "marker", marker);
            }
            jedis.sendCommand(Command.EXEC);
            jedis.scriptFlush();
        }
    }

    private static boolean hasMarker(RedisNode master, KeySpace keys) {
        try (Jedis jedis = master.jedis()) {
            jedis.select(keys.database());
            return jedis.exists(KnownEmpty.nodeKeys(keys.prefix()) + "marker");
        } catch (JedisException noSuchDatabase) {
            return false;
        }
    }

    public static void forget(Object owner) {
        WATCHED.remove(owner);
    }

    /**
     * redlock-jedis calls this by reflection before an engine connects. Ports identify the nodes, because a host has
     * many names.
     */
    public static void prepare(String nodes, String keyPrefix, int database) {
        List<String> wanted = ports(nodes);
        WATCHED.values().stream()
                .filter(fresh -> fresh.ports().anyMatch(wanted::contains))
                .forEach(fresh -> fresh.markOnce(new KeySpace(keyPrefix, database)));
    }

    private Stream<String> ports() {
        return Stream.concat(Stream.of(addresses), links.stream().map(NodeLinks::addresses))
                .flatMap(nodes -> ports(nodes).stream());
    }

    private static List<String> ports(String addresses) {
        return PORT.matcher(addresses).results().map(MatchResult::group).toList();
    }

    private synchronized Set<KeySpace> marked() {
        return Set.copyOf(marked);
    }

    /** After the first engine, a missing marker means lost data. */
    private void markOnce(KeySpace keys) {
        mark(keys, SetParams.setParams().nx());
    }

    /** Replaces the marker that a living engine writes if it finds the master empty before we have marked it. */
    private void markAgain(KeySpace keys) {
        mark(keys, SetParams.setParams());
    }

    private synchronized void mark(KeySpace keys, SetParams condition) {
        if (marked.add(keys)) {
            masters.stream().filter(node -> !node.isFrozen()).forEach(node -> copyMarker(node, keys, condition));
        }
    }

    private static void copyMarker(RedisNode master, KeySpace keys, SetParams condition) {
        String usual = KnownEmpty.nodeKeys(DEFAULT_PREFIX);
        try (Jedis source = master.jedis();
                Jedis target = master.jedis()) {
            Set<String> found = new HashSet<>(source.keys("*" + usual + "marker"));
            found.addAll(source.keys("*" + usual + "epoch"));
            if (keys.database() != 0) {
                target.select(keys.database());
            }
            found.forEach(key ->
                    target.set(key.replace(usual, KnownEmpty.nodeKeys(keys.prefix())), source.get(key), condition));
        } catch (JedisException fault) {
            LOG.debug("Node {} stays unmarked for {}, so the first lock on it waits", master, keys, fault);
        }
    }
}
