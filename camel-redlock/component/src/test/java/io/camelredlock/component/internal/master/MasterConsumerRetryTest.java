// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.master;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MasterConsumerRetryTest {

    @ParameterizedTest
    @CsvSource({
        "5000, 0, 5000",
        "5000, 1, 10000",
        "5000, 2, 20000",
        "5000, 3, 30000",
        "5000, 99999, 30000",
        "0, 0, 2000",
        "60000, 5, 60000"
    })
    void thePauseDoublesUpToALimit(long backOffDelay, int attempts, long pause) {
        assertThat(MasterConsumerRetry.pauseMillis(backOffDelay, attempts)).isEqualTo(pause);
    }
}
