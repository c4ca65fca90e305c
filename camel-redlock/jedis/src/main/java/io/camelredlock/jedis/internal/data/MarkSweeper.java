// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import io.camelredlock.jedis.internal.connection.ErrorReply;
import io.camelredlock.jedis.internal.connection.InfoReply;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.NodeInfo;
import io.camelredlock.jedis.internal.connection.NodeSettings;
import io.camelredlock.jedis.internal.connection.RedisCommand;
import io.camelredlock.jedis.internal.script.KeyNames;
import io.camelredlock.jedis.internal.script.MaintenanceCalls;
import io.camelredlock.jedis.internal.script.ScriptCalls;
import java.util.Collections;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Decides whether the marks of finished work get an expiry on one server, and deletes those without one after their
 * retention (S-W11). A full server with a {@code volatile-*} policy evicts keys that have an expiry, so there a mark
 * gets none.
 *
 * <p>Every member sweeps under every policy, because the marks may stem from another member or an earlier policy. Used
 * by one thread at a time.
 */
public final class MarkSweeper {

    /** The most marks that one sweep deletes. That keeps the server busy for a few milliseconds. */
    private static final long MOST_MARKS = 500;

    private static final int CHECKS_PER_SWEEP = 6;

    private final NodeSettings settings;
    private final ScriptCalls calls;
    private final MaintenanceCalls scripts;
    private long sweptNanos;
    private boolean isBehind = true;
    private boolean evictsByExpiry;

    public MarkSweeper(NodeSettings settings, ScriptCalls calls) {
        this.settings = settings;
        this.calls = calls;
        this.scripts = new MaintenanceCalls(new KeyNames(settings));
    }

    /** Whether to sweep now. Behind a proxy, a script cannot reach a second key, so all marks have an expiry. */
    public boolean isDue(long nowNanos) {
        return !settings.jedis().proxy()
                && (isBehind || nowNanos - sweptNanos >= CHECKS_PER_SWEEP * settings.checkPeriodNanos());
    }

    /** Reads the server's policy and sweeps, in one round trip. No other reply may be outstanding. */
    public void sweep(NodeConnection connection, long nowNanos) {
        connection.send(RedisCommand.INFO, "memory");
        connection.sendCommand(scripts.sweepMarks(MOST_MARKS));
        connection.flush();
        NodeInfo memory = NodeInfo.of(Collections.singletonList(connection.read()));
        Object removed = connection.read();

        sweptNanos = nowNanos;
        isBehind = removed instanceof Long count && count == MOST_MARKS;
        if (memory.error().isEmpty()) { // A passing error, such as BUSY, says nothing about the policy.
            InfoReply shown = memory.fields();
            evictsByExpiry = shown.count("maxmemory") != 0
                    && shown.field("maxmemory_policy", "").startsWith("volatile-");
        }
        boolean isForbidden = removed instanceof JedisDataException error
                && ErrorReply.of(error).isPermissionMissing();
        calls.sweepsMarks(evictsByExpiry && !isForbidden);
    }
}
