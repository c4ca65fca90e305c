// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which settings of the JVM's DNS cache get a warning. The members have 17 s to reach a new master. */
final class DnsCacheTest {

    private static final DnsCache DEFAULT = DnsCache.of(null, null);
    private static final Duration LAG = Duration.ofSeconds(10);

    private static RedlockOptions engine(Takeover takeover) {
        return RedlockOptions.builder()
                .takeover(takeover)
                .ttl(Duration.ofSeconds(20))
                .extendPeriod(Duration.ofSeconds(1))
                .stepDownMargin(Duration.ofSeconds(2))
                .build();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
               |      | for up to 30 s (neither sun.net.inetaddr.ttl nor          | with -Dsun.net.inetaddr.ttl=1
               | 60   | for up to 60 s (sun.net.inetaddr.ttl is 60)               | with -Dsun.net.inetaddr.ttl=1
            1s | 0x20 | for up to 32 s (sun.net.inetaddr.ttl is 32)               | with -Dsun.net.inetaddr.ttl=1
               | 1s   | for up to 30 s                                            | with -Dsun.net.inetaddr.ttl=1
            60 | 1    | (the security property networkaddress.cache.ttl is 60)    | that security property to 1
            -1 | 1    | for ever (the security property networkaddress.cache.ttl  | that security property to 1
            """)
    void namesTheSettingInForce(@Nullable String ofSecurity, @Nullable String ofSystem, String cause, String remedy) {
        assertThat(DnsCache.of(ofSecurity, ofSystem).warning("db", LAG, engine(Takeover.ROLL_CALL)))
                .contains(cause)
                .endsWith(remedy);
    }

    @ParameterizedTest(name = "cache {0} s, lag {1} s, {2}")
    @CsvSource({
        "30, 10, ROLL_CALL, true, true",
        "30, 60, ROLL_CALL, false, true",
        "30, 60, CONFIRMED, false, true",
        "10, 10, ROLL_CALL, true, false",
        "30, 10, GUARDED, true, false",
        "30, 60, GUARDED, false, false",
        "16, 60, ROLL_CALL, false, false",
        "1, 10, ROLL_CALL, false, false",
        "0, 1, ROLL_CALL, false, false"
    })
    void saysWhatWouldHappen(String cache, int lag, Takeover takeover, boolean twoHolders, boolean stalls) {
        String warning = DnsCache.of(null, cache).warning("db", Duration.ofSeconds(lag), engine(takeover));

        assertThat(warning.contains("Two members")).isEqualTo(twoHolders);
        assertThat(warning.contains("within 17000 ms")).isEqualTo(stalls);
        assertThat(warning.isEmpty()).isEqualTo(!twoHolders && !stalls);
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "localhost.", "redis.localhost", "127.0.0.2", "::1"})
    void isSilentForAnAddressThatNeedsNoDns(String host) {
        assertThat(DEFAULT.warning(host, LAG, engine(Takeover.ROLL_CALL))).isEmpty();
    }

    @Test
    void isSilentUnlessTheUserSaysThatTheNameMayMove() {
        assertThat(DEFAULT.warning("db", Duration.ZERO, engine(Takeover.ROLL_CALL)))
                .isEmpty();
        assertThat(DEFAULT.warning("db", null, engine(Takeover.GUARDED))).isEmpty();
    }
}
