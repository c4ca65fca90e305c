// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class ReleasesTest {

    @Test
    void ordersVersionsByTheirNumbers() {
        assertThat(Releases.inOrder(Map.of("0.10.0", "c", "0.9.0", "b", "0.2.0", "a"))
                        .values())
                .containsExactly("a", "b", "c");
    }
}
