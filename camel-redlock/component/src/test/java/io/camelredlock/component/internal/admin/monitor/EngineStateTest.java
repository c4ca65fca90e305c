// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The console's line about an engine. */
final class EngineStateTest {

    @Test
    void anEngineThatIsNotOpenBlamesNoNode() {
        assertThat(EngineState.closed("a").describe("")).isEqualTo("member a, starting or stopped\n");
    }
}
