// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * Builds the calls of the scripts that sweep marks, and that maintain the node's own keys, by which members notice that
 * a server has lost data, or that their settings differ. No command of the engine triggers them. Immutable.
 */
public final class MaintenanceCalls {

    private static final Scripts.Script UNUSED = Scripts.load("unused");
    private static final Scripts.Script IDLE = Scripts.load("idle");
    private static final Scripts.Script SWEEP = Scripts.load("sweep");

    private final KeyNames keys;

    public MaintenanceCalls(KeyNames keys) {
        this.keys = keys;
    }

    /** A call of {@code marker.lua}, with its arguments from the second on. */
    public record MarkerCall(Scripts.Script script, List<String> changes) {}

    /**
     * Returns the call that reads the node's own keys: the marker of its data, the epoch of that marker, the count of
     * evicted keys, and since when it lists all grants.
     */
    public MarkerCall readMarker() {
        return new MarkerCall(Scripts.MARKER, List.of());
    }

    /**
     * Writes this marker, dated from the server's start, if the server has never granted a lock. The reply is that of
     * {@link #readMarker}.
     */
    public MarkerCall markIfUnused(String marker) {
        return new MarkerCall(UNUSED, List.of("", "", "", "", marker));
    }

    /** Reads when a member last used the node, as far as the recorded settings show it. */
    public CommandArguments readLastUse() {
        return call(IDLE, keys.clients(), keys.config(), keys.ledger());
    }

    /**
     * Replaces the marker if it is still {@code expected}, and with it the epoch unless that is empty. The reply is
     * that of {@link #readMarker}.
     */
    public MarkerCall replaceMarker(String expected, String next, String epoch) {
        return new MarkerCall(Scripts.MARKER, List.of(expected.isEmpty() ? "-" : expected, next, epoch));
    }

    /**
     * Records on the node how many keys it has evicted so far, with the node's own time. The reply is that of
     * {@link #readMarker}.
     */
    public MarkerCall noteEvictions(String note) {
        return new MarkerCall(Scripts.MARKER, List.of("", "", "", note));
    }

    /**
     * Builds the call. With fingerprints, it also makes the node list every grant from now on, in a record that
     * outlasts evictions (S-G3).
     */
    public CommandArguments encode(MarkerCall call, boolean byHash, @Nullable AcceptedFingerprints sealed) {
        CommandArguments arguments = withKeys(
                        call.script().call(byHash),
                        keys.marker(),
                        keys.epoch(),
                        keys.evictions(),
                        keys.config(),
                        keys.ledger())
                .add(sealed == null ? CommandArgument.recurring("") : sealed.argument());
        call.changes().forEach(change -> arguments.add(change.getBytes(ISO_8859_1)));
        return arguments;
    }

    /** Records this client's settings and reads those of all clients. */
    public CommandArguments exchangeSettings(List<String> settings, long keptMillis) {
        CommandArguments arguments = call(Scripts.NOTE, keys.clients()).add(Long.toString(keptMillis));
        settings.forEach(arguments::add);
        return arguments;
    }

    /** Deletes at most this many marks that have no expiry and have ended. */
    public CommandArguments sweepMarks(long most) {
        return call(SWEEP, keys.markEnds()).add(Long.toString(most));
    }

    private static CommandArguments call(Scripts.Script script, String... names) {
        return withKeys(script.call(false), names);
    }

    private static CommandArguments withKeys(CommandArguments arguments, String... names) {
        arguments.add(Integer.toString(names.length));
        for (String name : names) {
            arguments.add(name);
        }
        return arguments;
    }
}
