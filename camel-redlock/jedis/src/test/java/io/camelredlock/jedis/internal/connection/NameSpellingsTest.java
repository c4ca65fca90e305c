// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which spellings a member tries. No test here looks a name up. */
final class NameSpellingsTest {

    private static final long MILLI = 1_000_000;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"node-1, 30", "Redis, 30", "redis-0.redis.shop.invalid, 30", "redis.invalid, 600", "kvs, 1"})
    void noAnswerIsOlderThanThreeSecondsHoweverOftenAMemberConnects(String name, int cacheSeconds) {
        NameSpellings spellings = new NameSpellings(name, cacheSeconds, folder.resolve("missing"));
        Map<String, Long> resolvedAt = new HashMap<>();

        for (long millis = -100_000; millis < cacheSeconds * 2_000L; millis += 170) {
            long now = millis;
            String first = spellings.at(now * MILLI).get(0);
            long resolved = resolvedAt.merge(
                    first, now, (cached, fresh) -> now - cached < cacheSeconds * 1_000L ? cached : fresh);

            assertThat(first).isEqualToIgnoringCase(name).isNotEqualTo(name);
            assertThat(now - resolved).isLessThanOrEqualTo(3_000);
        }
    }

    @ParameterizedTest
    @CsvSource({"r1, 30", "db, 30", "kvs, 30", "127.0.0.1, 30", "redis, 600", "redis.invalid, -1"})
    void aNameWithTooFewSpellingsForTheCacheComesAsWritten(String name, int cacheSeconds) {
        NameSpellings spellings = new NameSpellings(name, cacheSeconds, folder.resolve("missing"));

        assertThat(spellings.at(0)).hasSize(2).startsWith(name);
    }

    @Test
    void dnsNeverOverridesTheHostsFile() throws IOException {
        Path hosts =
                Files.writeString(folder.resolve("hosts"), "127.0.0.2\tcache redis.invalid# not retired.invalid\n");

        assertThat(new NameSpellings("redis.invalid", 30, hosts).at(0)).startsWith("redis.invalid");
        assertThat(new NameSpellings("cache", 30, hosts).at(0)).startsWith("cache");
        assertThat(new NameSpellings("retired.invalid", 30, hosts).at(0))
                .containsExactly("Retired.invalid", "retired.invalid");
    }
}
