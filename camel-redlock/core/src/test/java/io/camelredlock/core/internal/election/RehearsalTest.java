// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RehearsalTest {

    @Test
    void theRehearsalReachesLeadership() {
        assertThat(new Rehearsal().play()).isTrue();
    }
}
