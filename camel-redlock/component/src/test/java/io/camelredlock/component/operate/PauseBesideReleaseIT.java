// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.operate;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.fitness.StandbyJvm;
import io.camelredlock.component.fixture.EarlierComponent;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.Resource;
import io.camelredlock.testkit.JvmProcess;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member of 0.8.0 knows neither pauses nor the relay. */
@Tag("slow")
@Tag("scenario")
@Tag("upgrade")
final class PauseBesideReleaseIT extends OperatedMembers {

    @Test
    void itTakesThePausedWorkAndTheStatusNamesIt() throws Exception {
        String classPath = EarlierComponent.V0_8_0.classPath();
        TestMember a = up(importer("a").withShortTtl());
        awaitEntry("a");
        try (JvmProcess earlier = StandbyJvm.start(classPath, nodes, false, journal)) {
            awaitEntry("standby is up");

            admin(a).pause("orders", "maintenance", null);

            awaitEntry("standby works");
            String id = a.service
                    .redlock()
                    .admin()
                    .holder(Resource.leadership("orders"))
                    .orElseThrow()
                    .memberId();
            soon().untilAsserted(() -> assertWaitsFor(a, "orders", Map.of(id, "working")));
            assertThatThrownBy(() -> admin(a).relay(id, "disable", "orders"))
                    .isInstanceOf(RedlockException.class)
                    .hasMessageContaining("has not answered");
            awaitMore("standby works");
            earlier.kill();
            awaitPaused(a, "orders");
        }
    }
}
