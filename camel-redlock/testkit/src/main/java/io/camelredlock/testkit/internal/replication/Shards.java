// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.replication;

import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.Replication;
import io.camelredlock.testkit.internal.server.ServerSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The common parts of Sentinel groups and a Redis Cluster: pairs of servers, and witnesses that name the master of each
 * pair.
 */
public abstract class Shards implements Replication, AutoCloseable {

    /**
     * Name and password of the ACL user of replicas and Sentinels. Revoking its commands cuts them off and spares the
     * clients.
     */
    static final String PEER = "testkit-peer";

    private final List<RedisNode> servers = new ArrayList<>();
    private final Set<RedisNode> isolated = ConcurrentHashMap.newKeySet();
    private final Launcher launcher;

    Shards(Launcher launcher) {
        this.launcher = launcher;
    }

    /** Starts servers and stays responsible for stopping them. */
    @FunctionalInterface
    public interface Launcher {
        List<RedisNode> start(List<ServerSettings> settings);
    }

    /** A witness's answer to the question of who is master. */
    record NamedMaster(int port, long epoch) {}

    /** Starts the shards and returns when they can fail over. */
    public abstract void start(int shards, ServerSettings settings);

    /** Returns the text for the option {@code nodes}, given the addresses of the witnesses. */
    public abstract String uri(String witnessAddresses);

    /** Returns the prefixes of the engine's keys on this shard: the hash tags of its cells, or one empty text. */
    public abstract List<String> tags(int shard);

    abstract Optional<NamedMaster> ask(RedisNode witness, int shard);

    abstract void requestFailover(int shard);

    /** Whether the witness knows all other servers and considers them healthy. */
    abstract boolean seesAll(RedisNode witness);

    abstract void follow(RedisNode replica, RedisNode master);

    final void startServers(List<ServerSettings> settings) {
        servers.addAll(launch(settings.stream()
                .map(one -> one.withDefaults("--user", PEER, "on", ">" + PEER, "~*", "&*", "+@all")
                        .withDefaults("--masteruser", PEER, "--masterauth", PEER, "--repl-diskless-sync", "no"))
                .toList()));
    }

    final List<RedisNode> launch(List<ServerSettings> settings) {
        return launcher.start(settings);
    }

    /** Returns the current master of each shard. */
    public final List<RedisNode> masters() {
        return shards().mapToObj(this::master).toList();
    }

    @Override
    public final RedisNode master(int shard) {
        int port = awaitMajority(shard).port();
        return pair(shard).stream()
                .filter(server -> server.port() == port)
                .findAny()
                .orElseThrow();
    }

    @Override
    public final RedisNode replica(int shard) {
        return partner(master(shard));
    }

    @Override
    public final long epoch(int shard) {
        return awaitMajority(shard).epoch();
    }

    @Override
    public final List<RedisNode> servers() {
        return List.copyOf(servers);
    }

    @Override
    public void isolate(RedisNode master) {
        permitPeers(master, "-@all");
        isolated.add(master);
    }

    @Override
    public void rejoin(RedisNode server) {
        permitPeers(server, "+@all");
        isolated.remove(server);
    }

    private static void permitPeers(RedisNode server, String commands) {
        server.command("ACL", "SETUSER", PEER, commands);
        server.command("CLIENT", "KILL", "USER", PEER);
    }

    @Override
    public final RedisNode awaitPromotion(RedisNode oldMaster) {
        int shard = shardOf(oldMaster);
        return await("a replica replaces " + oldMaster).until(() -> master(shard), master -> master != oldMaster);
    }

    @Override
    public final RedisNode failOver(int shard) {
        RedisNode old = master(shard);
        await("the fail-over of " + old + " is accepted").untilAsserted(() -> requestFailover(shard));
        return awaitPromotion(old);
    }

    @Override
    public final void heal() {
        for (RedisNode node :
                Stream.concat(servers.stream(), witnesses().stream()).toList()) {
            if (node.isFrozen()) {
                node.thaw();
            } else if (!node.isRunning()) {
                node.restart();
            }
        }
        isolated.forEach(this::rejoin);
        await("all agree on the masters and all replicas are in sync")
                .until(() -> witnesses().stream().allMatch(this::seesAll) && shards().allMatch(this::resync));
    }

    /** Points the replica at the master once all witnesses agree on it, and returns whether the replica is in sync. */
    private boolean resync(int shard) {
        if (!votes(shard).containsValue((long) witnesses().size())) {
            return false;
        }
        RedisNode master = master(shard);
        RedisNode replica = partner(master);
        if (replica.info("role").equals("master") && master.info("role").equals("master")) {
            follow(replica, master);
        }
        return isInSync(replica);
    }

    static boolean isInSync(RedisNode replica) {
        return replica.info("master_link_status").equals("up");
    }

    @Override
    public final void awaitUptime(Duration uptime) {
        for (RedisNode witness : witnesses()) {
            // Redis subtracts whole seconds, so it may report up to a second too much.
            await(witness + " is up for " + uptime)
                    .atMost(uptime.plusMinutes(1))
                    .until(() -> (Long.parseLong(witness.info("uptime_in_seconds")) - 1) * 1000 >= uptime.toMillis());
        }
    }

    @Override
    public void close() {}

    private NamedMaster awaitMajority(int shard) {
        Objects.checkIndex(shard, servers.size() / 2);
        return await("a majority names the master of shard " + shard)
                .until(() -> majority(shard), Optional::isPresent)
                .orElseThrow();
    }

    private Optional<NamedMaster> majority(int shard) {
        return votes(shard).entrySet().stream()
                .filter(votes -> votes.getValue() > witnesses().size() / 2)
                .map(Map.Entry::getKey)
                .findAny();
    }

    private Map<NamedMaster, Long> votes(int shard) {
        return liveWitnesses()
                .flatMap(witness -> ask(witness, shard).stream())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    final Stream<RedisNode> liveWitnesses() {
        return witnesses().stream().filter(witness -> witness.isRunning() && !witness.isFrozen());
    }

    final IntStream shards() {
        return IntStream.range(0, servers.size() / 2);
    }

    final List<RedisNode> pair(int shard) {
        return servers.subList(2 * shard, 2 * shard + 2);
    }

    final int shardOf(RedisNode server) {
        if (!servers.contains(server)) {
            throw new IllegalArgumentException(server + " is not one of the masters and replicas " + servers);
        }
        return servers.indexOf(server) / 2;
    }

    private RedisNode partner(RedisNode server) {
        return servers.get(servers.indexOf(server) ^ 1);
    }

    /** Retries after Redis errors, because servers drop their clients and refuse commands while they change roles. */
    static ConditionFactory await(String event) {
        return Awaitility.await(event)
                .atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptionsInstanceOf(JedisException.class);
    }
}
