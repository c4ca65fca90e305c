// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The spellings by which a name gets past the JVM's cache (S-D5). */
final class FreshLookUpTest {

    @ParameterizedTest
    @ValueSource(strings = {"redis", "REDIS", "db-1.a.eu", "primary.shop.cache.example.com"})
    void noSpellingOutlastsTwoSecondsOrRecursWhileTheJvmKeepsIt(String name) {
        List<String> spellings = LongStream.range(-1_100, 1_100)
                .mapToObj(second -> FreshLookUp.respell(name, second))
                .toList();

        assertThat(spellings).allMatch(name::equalsIgnoreCase).doesNotContain(name);
        for (int second = 30; second < spellings.size(); second++) {
            assertThat(spellings.subList(second - 30, second - 1)).doesNotContain(spellings.get(second));
        }
    }

    @Test
    void aCacheThatNeverExpiresGetsABoundedNumberOfSpellings() {
        assertThat(LongStream.range(0, 10_000)
                        .mapToObj(second -> FreshLookUp.respell("primary.shop.cache.example.com", second))
                        .distinct())
                .hasSize(1_024);
    }

    @ParameterizedTest
    @CsvSource({
        "cache, true",
        "retired, true",
        "db-1, false",
        "10.0.0.1, false",
        "fe80::abcd:ef, false",
        "pinned, false",
        "alias, false"
    })
    void addressesShortNamesAndThoseOfTheHostsFileGoAsWritten(String name, boolean isRespelled, @TempDir Path folder)
            throws IOException {
        Path hosts = Files.writeString(folder.resolve("hosts"), "# 10.0.0.2 retired\n10.0.0.1\tpinned alias# cache\n");

        assertThat(FreshLookUp.mayRespell(name, hosts)).isEqualTo(isRespelled);
    }

    @Test
    void aMachineNeedsNoHostsFile(@TempDir Path folder) {
        assertThat(FreshLookUp.mayRespell("cache", folder.resolve("none"))).isTrue();
    }
}
