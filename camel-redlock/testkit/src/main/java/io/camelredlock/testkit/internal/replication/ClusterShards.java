// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.replication;

import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.internal.proxy.ProxyFaults;
import io.camelredlock.testkit.internal.proxy.ProxyLoop;
import io.camelredlock.testkit.internal.server.Ports;
import io.camelredlock.testkit.internal.server.RedisBinary;
import io.camelredlock.testkit.internal.server.ServerSettings;
import io.camelredlock.testkit.internal.server.Unavailable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.JedisClusterCRC16;

/**
 * A Redis Cluster with evenly divided slots. The cluster bus runs through proxies, so that single nodes can be cut off
 * from it.
 */
public final class ClusterShards extends Shards {

    /** The hash tags under which an engine stores the three copies of a lock (S-K1). */
    public static final List<String> CELLS = List.of("{um}", "{sm}", "{pm}");

    private static final int SLOTS = 16_384;

    /** Every message on the bus starts with this signature, and its header holds the id of the sender. */
    private static final String ANY_SENDER = "RCmb";

    private final String nodeTimeout;
    private final List<ProxyLoop> bus = new ArrayList<>();

    public ClusterShards(Launcher launcher, Duration nodeTimeout) {
        super(launcher);
        this.nodeTimeout = Long.toString(nodeTimeout.toMillis());
    }

    @Override
    public void start(int shards, ServerSettings settings) {
        if (RedisBinary.isBefore7()) {
            throw Unavailable.because("the test kit needs Redis 7 or later to start a cluster");
        }
        startServers(
                Stream.generate(() -> withBusProxy(settings)).limit(2L * shards).toList());
        for (int shard = 0; shard < shards; shard++) {
            pair(shard)
                    .getFirst()
                    .command("CLUSTER", "ADDSLOTSRANGE", "" + firstSlot(shard), "" + (firstSlot(shard + 1) - 1));
        }
        for (int i = 0; i < bus.size(); i++) {
            RedisNode server = servers().get(i);
            server.command("CLUSTER", "SET-CONFIG-EPOCH", "" + (i + 1));
            for (int j = 0; j < i; j++) {
                int port = servers().get(j).port();
                server.command(
                        "CLUSTER",
                        "MEET",
                        server.host(),
                        "" + port,
                        "" + bus.get(j).port());
            }
        }
        shards().mapToObj(this::pair)
                .forEach(pair ->
                        await("the replica knows its master").untilAsserted(() -> follow(pair.get(1), pair.get(0))));
        heal();
    }

    private ServerSettings withBusProxy(ServerSettings settings) {
        int port = Ports.free();
        ProxyLoop proxy = ProxyLoop.start("127.0.0.1", port);
        bus.add(proxy);
        return settings.withDefaults("--cluster-enabled", "yes", "--cluster-node-timeout", nodeTimeout)
                .withDefaults("--cluster-replica-validity-factor", "0", "--cluster-announce-ip", "127.0.0.1")
                .withDefaults("--cluster-port", "" + port, "--cluster-announce-bus-port", "" + proxy.port());
    }

    private int firstSlot(int shard) {
        return SLOTS * shard / (bus.size() / 2);
    }

    @Override
    public String uri(String witnessAddresses) {
        return "redis-cluster://" + witnessAddresses;
    }

    @Override
    public List<String> tags(int shard) {
        return CELLS.stream()
                .filter(tag -> JedisClusterCRC16.getSlot(tag) >= firstSlot(shard)
                        && JedisClusterCRC16.getSlot(tag) < firstSlot(shard + 1))
                .toList();
    }

    @Override
    public List<RedisNode> witnesses() {
        return servers();
    }

    @Override
    public void isolate(RedisNode master) {
        // A long timeout ensures that the old master outlives the promotion, which is rare in production.
        master.command("CONFIG", "SET", "cluster-node-timeout", "3600000");
        changeBus(master, ProxyFaults::reject);
        super.isolate(master);
    }

    @Override
    public void rejoin(RedisNode server) {
        super.rejoin(server);
        changeBus(server, ProxyFaults::admit);
        server.command("CONFIG", "SET", "cluster-node-timeout", nodeTimeout);
    }

    private void changeBus(RedisNode server, BiConsumer<ProxyFaults, String> change) {
        String id = server.ask(Jedis::clusterMyId);
        ProxyLoop own = bus.get(servers().indexOf(server));
        bus.forEach(proxy -> proxy.execute(() -> change.accept(proxy.faults(), proxy == own ? ANY_SENDER : id)));
    }

    @Override
    public void restartSentinel(int index, RedisNode master) {
        throw new IllegalStateException("a Redis Cluster has no Sentinels; start the nodes with builder().sentinel()");
    }

    /** A line of CLUSTER NODES reads: id, ip:port@bus, flags, master, ping, pong, epoch, link state, slots. */
    @Override
    Optional<NamedMaster> ask(RedisNode witness, int shard) {
        return witness.ask(Jedis::clusterNodes)
                .lines()
                .map(line -> line.split(" "))
                .filter(fields -> fields.length > 8)
                .map(fields ->
                        new NamedMaster(Integer.parseInt(fields[1].split("[:@]", -1)[1]), Long.parseLong(fields[6])))
                .filter(named -> pair(shard).stream().anyMatch(server -> server.port() == named.port()))
                .findAny();
    }

    @Override
    void requestFailover(int shard) {
        replica(shard).command("CLUSTER", "FAILOVER");
    }

    @Override
    boolean seesAll(RedisNode witness) {
        String nodes = witness.ask(Jedis::clusterNodes);
        return witness.ask(Jedis::clusterInfo).contains("cluster_state:ok")
                && Stream.of("fail", "handshake", "disconnected").noneMatch(nodes::contains)
                && nodes.lines().filter(line -> line.contains("slave")).count() == shards().count();
    }

    @Override
    void follow(RedisNode replica, RedisNode master) {
        replica.command("CLUSTER", "REPLICATE", master.ask(Jedis::clusterMyId));
    }

    @Override
    public void close() {
        bus.forEach(ProxyLoop::close);
    }
}
