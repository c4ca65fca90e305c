// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import io.camelredlock.jedis.internal.connection.InfoReply;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.NodeInfo;
import io.camelredlock.jedis.internal.connection.RedisCommand;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the three sections of INFO that a check needs, with one command where that works. Redis 6 takes only one
 * section, so it gets a plain INFO. A server whose reply lacks a section is asked for each from then on. Used by one
 * thread at a time.
 */
final class InfoSections {

    /** The replies that contain each section: texts, or errors in their place. */
    record Replies(
            @Nullable Object replication,
            @Nullable Object memory,
            @Nullable Object stats) {}

    private static final List<String> SECTIONS = List.of("replication", "memory", "stats");
    private static final List<String> FIELDS = List.of("role", "maxmemory_policy", "evicted_keys");

    private boolean isRedis6;
    private boolean asksForEach;

    void identify(NodeInfo server) {
        isRedis6 = server.fields().field("redis_version", "").startsWith("6.");
    }

    /** Writes the questions and flushes the connection. */
    void ask(NodeConnection connection) {
        if (asksForEach) {
            SECTIONS.forEach(section -> connection.send(RedisCommand.INFO, section));
        } else if (isRedis6) {
            connection.send(RedisCommand.INFO);
        } else {
            connection.send(RedisCommand.INFO, SECTIONS.toArray(String[]::new));
        }
        connection.flush();
    }

    /** Reads the replies to {@link #ask}, and asks again if a section is missing. No other reply may be outstanding. */
    Replies read(NodeConnection connection) {
        if (!asksForEach) {
            Object all = connection.read();
            InfoReply shown = all instanceof byte[] text ? InfoReply.NONE.and(text) : InfoReply.NONE;
            if (FIELDS.stream().noneMatch(field -> shown.field(field, "").isEmpty())) {
                return new Replies(all, all, all);
            }
            asksForEach = true;
            ask(connection);
        }
        return new Replies(connection.read(), connection.read(), connection.read());
    }
}
