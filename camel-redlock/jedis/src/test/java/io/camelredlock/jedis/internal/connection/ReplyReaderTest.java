// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.RedisInputStream;

class ReplyReaderTest {

    private static @Nullable Object read(String wire) {
        return ReplyReader.read(new RedisInputStream(new ByteArrayInputStream(wire.getBytes(UTF_8))));
    }

    static Stream<String> beyondTheLimits() {
        return Stream.of(
                "$2147483647\r\n",
                "$-2\r\n",
                "*2147483647\r\n",
                "*-2\r\n",
                "%9223372036854775807\r\n",
                "*1\r\n".repeat(ReplyReader.DEEPEST + 1),
                "$1\r\nab\r\n");
    }

    @ParameterizedTest
    @MethodSource("beyondTheLimits")
    void refusesAReplyThatMakesNoSense(String wire) {
        assertThatThrownBy(() -> read(wire))
                .isInstanceOf(JedisConnectionException.class)
                .hasMessageContaining("makes no sense");
    }

    @Test
    void readsALongString() {
        String text = "abc".repeat(100_000);

        assertThat(read("$" + text.length() + "\r\n" + text + "\r\n")).isEqualTo(text.getBytes(UTF_8));
    }

    @Test
    void readsNestedArraysAndMaps() {
        assertThat(read("*3\r\n:-7\r\n$-1\r\n%1\r\n:1\r\n_\r\n"))
                .isEqualTo(Arrays.asList(-7L, null, Arrays.asList(1L, null)));
    }
}
