// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import java.nio.charset.StandardCharsets;
import redis.clients.jedis.commands.ProtocolCommand;

/** The Redis commands that this module sends itself, in the form that Jedis takes. The scripts call further ones. */
public enum RedisCommand implements ProtocolCommand {
    AUTH,
    CLIENT,
    CLUSTER,
    EVAL,
    EVALSHA,
    HELLO,
    INFO,
    PING,
    SCRIPT,
    SELECT,
    SENTINEL,
    SUBSCRIBE,
    UNSUBSCRIBE;

    @SuppressWarnings("ImmutableEnumChecker") // Jedis only reads the array.
    private final byte[] raw = name().getBytes(StandardCharsets.US_ASCII);

    @Override
    public byte[] getRaw() {
        return raw;
    }
}
