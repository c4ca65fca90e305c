// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class HandoverJamWarningTest {

    @Test
    void remembersALongWaitForAMinute() {
        HandoverJamWarning history = new HandoverJamWarning();
        assertThat(history.followsLongWait(0)).isFalse();

        history.noteEndOfLongWait(0);

        assertThat(history.followsLongWait(Duration.ofSeconds(59).toNanos())).isTrue();
        assertThat(history.followsLongWait(Duration.ofSeconds(61).toNanos())).isFalse();
    }
}
