// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.replication;

import io.camelredlock.testkit.RedisNode;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import redis.clients.jedis.Jedis;

/**
 * Spares a test the takeover wait on a new Redis. An engine cannot tell a new server from one that has lost its data,
 * so its first lock would wait for earlier holders. This class writes the keys by which redlock-jedis knows that a
 * server has never had any.
 */
public final class KnownEmpty {

    private static final String ENGINE = "io.camelredlock.jedis.JedisRedlock";
    private static final String METHOD = "markKnownEmpty";

    private KnownEmpty() {}

    /** Writes the data marker and the configuration epoch for each cell on each master. */
    public static void mark(Shards shards, List<String> keyPrefixes) {
        shards.shards().forEach(shard -> {
            RedisNode master = shards.master(shard);
            String marker = newMarker(master);
            String epoch = Long.toString(shards.epoch(shard));
            for (String tag : shards.tags(shard)) {
                for (String prefix : keyPrefixes) {
                    String node = tag + nodeKeys(prefix);
                    master.command("MSET", node + "marker", marker, node + "epoch", epoch);
                }
            }
        });
    }

    static String newMarker(RedisNode master) {
        return "%016x:%s:%s:0"
                .formatted(ThreadLocalRandom.current().nextLong(), master.info("run_id"), master.info("master_replid"));
    }

    /** The start of the keys in which an engine with this key prefix describes a node. */
    static String nodeKeys(String keyPrefix) {
        String base = keyPrefix.replaceFirst(":$", "");
        return (base.isEmpty() ? "redlock" : base) + "-node:";
    }

    /** Lets redlock-jedis mark an independent master. That module is tested with this kit, hence the reflection. */
    public static Consumer<Jedis> marker(List<String> keyPrefixes) {
        try {
            MethodHandle method = MethodHandles.publicLookup()
                    .findStatic(
                            Class.forName(ENGINE),
                            METHOD,
                            MethodType.methodType(void.class, Jedis.class, String.class));
            @SuppressWarnings("unchecked")
            BiConsumer<Jedis, String> marker = MethodHandleProxies.asInterfaceInstance(BiConsumer.class, method);
            return jedis -> keyPrefixes.forEach(prefix -> marker.accept(jedis, prefix));
        } catch (ClassNotFoundException noEngine) {
            return _ -> {};
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException(
                    ENGINE + "." + METHOD + " has another signature; use matching versions", changed);
        }
    }
}
