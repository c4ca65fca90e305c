// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;

/**
 * Reads one reply in RESP2 or RESP3, within limits of size and depth. Jedis' own reader allocates whatever length a
 * server announces and follows any nesting, so one broken server could exhaust the heap or the stack of the
 * application.
 */
final class ReplyReader {

    static final int MOST_BYTES = 32 << 20;
    static final int DEEPEST = 8;

    /** What an element of an array costs on the heap besides its content. */
    private static final int ELEMENT_BYTES = 32;

    private static final int FIRST_BUFFER = 64 << 10;

    private final RedisInputStream input;
    private long bytesLeft = MOST_BYTES;

    private ReplyReader(RedisInputStream input) {
        this.input = input;
    }

    /**
     * Returns a string as bytes, an integer as a {@code Long}, an error as a {@link JedisDataException}, and an array
     * or the keys and values of a map as a list.
     *
     * @throws JedisConnectionException if the input is no reply or exceeds a limit; the connection is then useless
     */
    static @Nullable Object read(RedisInputStream input) {
        return new ReplyReader(input).value(0);
    }

    private @Nullable Object value(int depth) {
        char type = (char) input.readByte();
        return switch (type) {
            case '$', '=' -> string(input.readLongCrLf());
            case ':' -> input.readLongCrLf();
            case '+', ',', '(', '#' -> line();
            case '-' -> new JedisDataException(new String(line(), UTF_8));
            case '*', '>', '~' -> array(input.readLongCrLf(), depth);
            case '%' -> array(2 * Math.min(input.readLongCrLf(), MOST_BYTES), depth);
            case '_' -> {
                endOfLine();
                yield null;
            }
            default -> throw new JedisConnectionException("Unknown reply: " + type);
        };
    }

    private byte @Nullable [] string(long length) {
        if (length == -1) {
            return null;
        }
        spend(length);
        byte[] bytes = new byte[(int) Math.min(length, FIRST_BUFFER)];
        for (int filled = 0; filled < length; filled += input.read(bytes, filled, bytes.length - filled)) {
            if (filled == bytes.length) {
                bytes = Arrays.copyOf(bytes, (int) Math.min(length, 2L * filled));
            }
        }
        endOfLine();
        return bytes;
    }

    private @Nullable List<@Nullable Object> array(long length, int depth) {
        if (length == -1) {
            return null;
        }
        if (depth == DEEPEST) {
            throw nonsense("its arrays are nested more than " + DEEPEST + " deep");
        }
        spend(length < 0 ? length : Math.min(length, MOST_BYTES) * ELEMENT_BYTES);
        List<@Nullable Object> elements = new ArrayList<>();
        while (elements.size() < length) {
            elements.add(value(depth + 1));
        }
        return elements;
    }

    private byte[] line() {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (byte next = input.readByte(); next != '\r'; next = input.readByte()) {
            spend(1);
            line.write(next);
        }
        expect('\n');
        return line.toByteArray();
    }

    private void endOfLine() {
        expect('\r');
        expect('\n');
    }

    private void expect(char wanted) {
        if (input.readByte() != wanted) {
            throw nonsense("a line does not end where it should");
        }
    }

    private void spend(long bytes) {
        if (bytes < 0 || bytes > bytesLeft) {
            throw nonsense("its length is negative or more than " + (MOST_BYTES >> 20) + " MiB");
        }
        bytesLeft -= bytes;
    }

    private static JedisConnectionException nonsense(String what) {
        return new JedisConnectionException(
                "it sent a reply that makes no sense (" + what + "): check the server and any proxy in front of it");
    }
}
