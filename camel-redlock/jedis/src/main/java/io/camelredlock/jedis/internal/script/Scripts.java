// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import static java.util.Map.entry;

import io.camelredlock.core.Verb;
import io.camelredlock.jedis.internal.connection.RedisCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import redis.clients.jedis.CommandArguments;

/** The Lua scripts: a general one for each verb, and faster ones for the frequent verbs that many commands share. */
public final class Scripts {

    /** One script. The arrays are shared and never written. */
    public record Script(byte[] text, byte[] sha) {

        /** Begins a call. A node that receives the text knows the hash afterwards. */
        CommandArguments call(boolean byHash) {
            return new CommandArguments(byHash ? RedisCommand.EVALSHA : RedisCommand.EVAL)
                    .add(new Argument(byHash ? sha : text));
        }
    }

    /** Maintains the marker of a node's data. */
    static final Script MARKER = load("node", "marker");

    /** Lets the clients of a node compare their settings. */
    static final Script NOTE = load("node", "note");

    private static final Script RELEASE = load("release");
    private static final Map<Verb, Script> GENERAL = new EnumMap<>(Map.ofEntries(
            entry(Verb.ACQUIRE, load("node", "config", "common", "grant", "acquire")),
            entry(Verb.EXTEND, load("node", "config", "common", "grant", "owner", "extend")),
            entry(Verb.MINT, load("node", "config", "common", "grant", "owner", "mint")),
            entry(Verb.ADOPT, load("node", "config", "common", "grant", "owner", "adopt")),
            entry(Verb.HEAL, load("node", "config", "common", "grant", "heal")),
            entry(Verb.RELEASE, RELEASE),
            entry(Verb.UNDO, RELEASE),
            entry(Verb.INSPECT, load("node", "config", "common", "inspect")),
            entry(Verb.VERIFY, load("node", "config", "common", "owner", "verify")),
            entry(Verb.FORCE, load("node", "config", "common", "force")),
            entry(Verb.STAND, load("node", "config", "stand"))));

    private static final Script FREE = load("free");
    private static final Map<Verb, Script> SHARED = new EnumMap<>(Map.of(
            Verb.ACQUIRE,
            load("node", "config", "shared", "take"),
            Verb.EXTEND,
            load("node", "config", "shared", "keep"),
            Verb.RELEASE,
            FREE,
            Verb.UNDO,
            FREE));

    private Scripts() {}

    static boolean hasShared(Verb verb) {
        return SHARED.containsKey(verb);
    }

    public static Script shared(Verb verb) {
        return Objects.requireNonNull(SHARED.get(verb));
    }

    public static Script of(Verb verb) {
        return Objects.requireNonNull(GENERAL.get(verb));
    }

    public static List<Script> all() {
        return Stream.concat(GENERAL.values().stream(), SHARED.values().stream())
                .distinct()
                .toList();
    }

    private static Script load(String... files) {
        StringBuilder text = new StringBuilder();
        for (String file : files) {
            text.append(read(file + ".lua"));
        }
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        return new Script(bytes, sha1(bytes).getBytes(StandardCharsets.US_ASCII));
    }

    private static String read(String file) {
        try (InputStream script = Objects.requireNonNull(Scripts.class.getResourceAsStream(file), file)) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("script " + file + " cannot be read", unreadable);
        }
    }

    private static String sha1(byte[] text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(text));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-1", impossible);
        }
    }
}
