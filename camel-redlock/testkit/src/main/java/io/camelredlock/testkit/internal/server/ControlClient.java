// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import org.jspecify.annotations.Nullable;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;

/** Connects the test directly to a server, bypassing all proxies. */
public final class ControlClient {

    private ControlClient() {}

    /** Opens a connection that sends no command of its own except AUTH. */
    public static Jedis connect(Server server, String password) {
        return new Jedis(new HostAndPort(server.host(), server.port()), new Config(password));
    }

    /**
     * Jedis 8 warns at each connection unless its negotiation of the protocol is off. The builders of Jedis 6 and 7
     * lack that option, whereas this class loads with all three. It keeps their timeouts of two seconds.
     */
    private record Config(String password) implements JedisClientConfig {

        @Override
        public boolean isAutoNegotiateProtocol() {
            return false;
        }

        @Override
        public ClientSetInfoConfig getClientSetInfoConfig() {
            return ClientSetInfoConfig.DISABLED;
        }

        @Override
        public @Nullable String getPassword() {
            return password.isEmpty() ? null : password;
        }
    }
}
