// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Permits;
import org.junit.jupiter.api.Test;

final class MockedPermitsTest {

    /** A bean creates its permits in its constructor, before a test can stub anything. */
    @Test
    void theConstructorAsksTheEngineNothing() {
        Redlock engine = mock(Redlock.class);

        var _ = new Permits(engine, 2);

        verifyNoInteractions(engine);
    }
}
