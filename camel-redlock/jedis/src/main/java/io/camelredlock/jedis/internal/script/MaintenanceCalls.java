// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.camelredlock.jedis.internal.connection.RedisCommand;
import java.util.List;
import redis.clients.jedis.CommandArguments;

/** Builds the calls of the scripts that maintain the node's own keys. No command of the engine triggers them. Immutable. */
public final class MaintenanceCalls {

    private static final Scripts.Script UNUSED = Scripts.load("unused", "node", "marker");
    private static final Scripts.Script IDLE = Scripts.load("node", "idle");

    private final Keys keys;

    public MaintenanceCalls(Keys keys) {
        this.keys = keys;
    }

    /** Reads the marker, the epoch and the eviction note. */
    public CommandArguments readMarker() {
        return call(Scripts.MARKER, keys.marker(), keys.epoch(), keys.evictions());
    }

    /** Writes this marker, dated from the server's start, if the server has never granted a lock. Then reads. */
    public CommandArguments markIfUnused(String marker) {
        return call(UNUSED, keys.marker(), keys.epoch(), keys.evictions()).addObjects("", "", "", "", marker);
    }

    /** Reads the traces of the last member that used the node. */
    public CommandArguments readLastUse() {
        return call(IDLE, keys.clients(), keys.config());
    }

    /** Replaces the marker if it is still {@code expected}, and with it the epoch unless that is empty. Then reads. */
    public CommandArguments replaceMarker(String expected, String next, String epoch) {
        return readMarker()
                .add((expected.isEmpty() ? "-" : expected).getBytes(ISO_8859_1))
                .add(next)
                .add(epoch);
    }

    /** Writes the eviction note, to which the node adds its time. Then reads. */
    public CommandArguments noteEvictions(String note) {
        return readMarker().add("").add("").add("").add(note);
    }

    /** Records this client's settings and reads those of all clients. */
    public CommandArguments exchangeSettings(List<String> settings, long keptMillis) {
        CommandArguments arguments = call(Scripts.NOTE, keys.clients()).add(Long.toString(keptMillis));
        settings.forEach(arguments::add);
        return arguments;
    }

    private static CommandArguments call(Scripts.Script script, String... names) {
        CommandArguments arguments =
                new CommandArguments(RedisCommand.EVAL).add(script.text()).add(Integer.toString(names.length));
        for (String name : names) {
            arguments.add(name);
        }
        return arguments;
    }
}
