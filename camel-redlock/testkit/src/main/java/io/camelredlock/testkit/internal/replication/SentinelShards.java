// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.replication;

import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.internal.server.ServerSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Groups of a master and a replica, all monitored by the same three Sentinels. */
public final class SentinelShards extends Shards {

    private static final int SENTINELS = 3;

    private final Duration downAfter;
    private final String password;
    private final List<String> extraLines;
    private final List<RedisNode> mastersInNewFile = new ArrayList<>();
    private List<RedisNode> sentinels = List.of();

    public SentinelShards(Launcher launcher, Duration downAfter, String password, List<String> extraLines) {
        super(launcher);
        this.downAfter = downAfter;
        this.password = password;
        this.extraLines = List.copyOf(extraLines);
    }

    @Override
    public void start(int shards, ServerSettings settings) {
        startServers(Collections.nCopies(2 * shards, settings));
        shards().mapToObj(this::pair).forEach(pair -> {
            mastersInNewFile.add(pair.get(0));
            follow(pair.get(1), pair.get(0));
        });
        // A Sentinel that misses the replica in its first INFO asks again only after ten seconds.
        await("the replicas are in sync")
                .until(() -> shards().allMatch(shard -> isInSync(pair(shard).get(1))));
        sentinels = launch(Collections.nCopies(SENTINELS, new ServerSettings(password, List.of(), this::newFile)));
        heal();
    }

    private String newFile() {
        return shards().mapToObj(shard ->
                        """
                sentinel monitor %1$s 127.0.0.1 %2$s 2
                sentinel down-after-milliseconds %1$s %3$s
                sentinel failover-timeout %1$s 3000
                sentinel auth-user %1$s %4$s
                sentinel auth-pass %1$s %4$s
                """.formatted(name(shard), mastersInNewFile.get(shard).port(), downAfter.toMillis(), PEER))
                .collect(Collectors.joining("", "", String.join("\n", extraLines) + "\n"));
    }

    private static String name(int shard) {
        return shard == 0 ? "mymaster" : "mymaster" + shard;
    }

    @Override
    public String uri(String witnessAddresses) {
        return shards().mapToObj(shard -> "redis-sentinel://" + witnessAddresses + "#" + name(shard))
                .collect(Collectors.joining(","));
    }

    @Override
    public List<String> tags(int shard) {
        return List.of("");
    }

    @Override
    public List<RedisNode> witnesses() {
        return sentinels;
    }

    @Override
    public void restartSentinel(int index, RedisNode master) {
        mastersInNewFile.set(shardOf(master), master);
        sentinels.get(index).kill();
        sentinels.get(index).restartEmpty();
    }

    /** Uses the address in SENTINEL MASTER, which changes only when that Sentinel has finished the fail-over. */
    @Override
    Optional<NamedMaster> ask(RedisNode sentinel, int shard) {
        Map<String, String> master = sentinel.ask(jedis -> jedis.sentinelMaster(name(shard)));
        return Optional.of(
                new NamedMaster(Integer.parseInt(master.get("port")), Long.parseLong(master.get("config-epoch"))));
    }

    @Override
    void requestFailover(int shard) {
        Optional<NamedMaster> current =
                Optional.of(new NamedMaster(master(shard).port(), epoch(shard)));
        liveWitnesses()
                .filter(sentinel -> ask(sentinel, shard).equals(current))
                .findFirst()
                .orElseThrow()
                .command("SENTINEL", "FAILOVER", name(shard));
    }

    @Override
    boolean seesAll(RedisNode sentinel) {
        return sentinel.ask(jedis -> shards().mapToObj(SentinelShards::name)
                .allMatch(name -> healthy(List.of(jedis.sentinelMaster(name))) == 1
                        && healthy(jedis.sentinelReplicas(name)) == 1
                        && healthy(jedis.sentinelSentinels(name)) == SENTINELS - 1));
    }

    /** The only flag of a healthy server is its role. Valkey also keeps a peer's last vote that a master was down. */
    private static long healthy(List<Map<String, String>> servers) {
        return servers.stream()
                .filter(server -> server.getOrDefault("flags", "").matches("master|slave|sentinel(,master_down)?"))
                .count();
    }

    @Override
    void follow(RedisNode replica, RedisNode master) {
        replica.ask(jedis -> jedis.replicaof(master.host(), master.port()));
    }
}
