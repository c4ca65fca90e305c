// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.apache.camel.util.TimeUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Durations as people write them. */
final class DurationsTest {

    @ParameterizedTest
    @CsvSource({
        "5000, 5000",
        "5s, 5000",
        "5S, 5000",
        "5 s, 5000",
        "PT5S, 5000",
        "pt5s, 5000",
        "PT0.5S, 500",
        "500ms, 500",
        "500 MS, 500",
        "1h30m, 5400000",
        "1h 30m, 5400000",
        "1d2h3m4s5ms, 93784005",
        "5sec, 5000",
        "5 seconds, 5000",
        "10min, 600000",
        "1 hour, 3600000",
        "-1, -1",
        "0, 0",
        "-5s, -5000"
    })
    void aDurationIsReadToTheMillisecond(String text, long millis) {
        assertThat(Durations.parse("ttl", text)).isEqualTo(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"0", "5000", "-1", "5s", "500ms", "1m", "1h30m", "2d", "1d2h3m4s", "1m30s500ms", "3d8h", "27m44s"
            })
    void readsCamelsForms(String text) {
        assertThat(Durations.parse("ttl", text).toMillis()).isEqualTo(TimeUtils.toMilliSeconds(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "abc",
                " ",
                "1500.5",
                "5 parsecs",
                "s",
                "1s500",
                "30m1h",
                "5s5s",
                "PT",
                "99999999999999999999",
                "9999999999999d"
            })
    void anythingElseIsRefusedWithTheNameAndTheForms(String text) {
        assertThatThrownBy(() -> Durations.parse("minHold", text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("minHold: '" + text + "'")
                .hasMessageContaining("5000")
                .hasMessageContaining("5s")
                .hasMessageContaining("PT5S");
    }

    @Test
    void clampsAHugeDuration() {
        assertThat(Durations.parse("maxHold", "PT9223372036854775807S").toMillis())
                .isEqualTo(Long.MAX_VALUE);
        assertThat(Durations.parse("ttl", "PT" + Long.MIN_VALUE + "S").toMillis())
                .isEqualTo(Long.MIN_VALUE);
    }
}
