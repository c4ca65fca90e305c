// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.application;

import io.camelredlock.testkit.RedisBackend;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.internal.replication.KnownEmpty;
import java.io.Closeable;
import java.util.List;
import redis.clients.jedis.Jedis;

/** One Redis on the loopback interface. The Camel component creates it by reflection, because it does not depend on this kit. */
public final class ApplicationRedis implements Closeable {

    private static final int USUAL_DATABASES = 16;

    private final RedisNodes nodes;

    /** Starts a server that accepts the application's login, so that a second instance can join with the same options. */
    public ApplicationRedis(String keyPrefix, int database, String username, String password) {
        nodes = RedisNodes.builder()
                .backend(RedisBackend.EMBEDDED)
                .nodes(1)
                .arguments("--databases", Integer.toString(Math.max(USUAL_DATABASES, database + 1)))
                .unknown()
                .start();
        try (Jedis redis = nodes.get(0).jedis()) {
            redis.select(database);
            KnownEmpty.marker(List.of(keyPrefix)).accept(redis);
            if (!password.isEmpty()) {
                redis.aclSetUser(username.isEmpty() ? "default" : username, "on", ">" + password, "~*", "&*", "+@all");
            }
        } catch (RuntimeException failed) {
            nodes.close();
            throw failed;
        }
    }

    @Override
    public void close() {
        nodes.close();
    }

    /** Returns {@code host:port}. */
    @Override
    public String toString() {
        return nodes.addresses();
    }
}
