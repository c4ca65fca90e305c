// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Connects the test directly to a server, bypassing all proxies. */
public final class ControlClient {

    private static final int TIMEOUT_MILLIS = 2_000;

    private ControlClient() {}

    /** Opens a connection that sends no command of its own except AUTH. */
    public static Jedis connect(Server server, String password) {
        DefaultJedisClientConfig.Builder config = DefaultJedisClientConfig.builder()
                .timeoutMillis(TIMEOUT_MILLIS)
                .clientSetInfoConfig(ClientSetInfoConfig.DISABLED);
        if (!password.isEmpty()) {
            config.password(password);
        }
        return new Jedis(new HostAndPort(server.host(), server.port()), config.build());
    }
}
