// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import redis.clients.jedis.args.Rawable;

/** An argument of a command that Jedis writes without copying it. */
final class CommandArgument implements Rawable {

    private static final int MOST_REMEMBERED = 1_000;
    private static final int LONGEST_REMEMBERED = 100;
    private static final Map<Object, Rawable> REMEMBERED = new ConcurrentHashMap<>();

    private final byte[] bytes;

    private CommandArgument(byte[] bytes) {
        this.bytes = bytes;
    }

    static Rawable of(String text) {
        return new CommandArgument(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns a cached argument for a text or number that most calls repeat, such as a count or the ttl. Half of a
     * single command's words are such.
     */
    static Rawable recurring(Object word) {
        Rawable known = REMEMBERED.get(word);
        if (known != null) {
            return known;
        }
        if (!(word instanceof Number || (word instanceof String text && text.length() <= LONGEST_REMEMBERED))) {
            return of(word.toString());
        }
        if (REMEMBERED.size() >= MOST_REMEMBERED) {
            REMEMBERED.clear();
        }
        return REMEMBERED.computeIfAbsent(word, absent -> of(absent.toString()));
    }

    @Override
    public byte[] getRaw() {
        return bytes;
    }
}
