// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.Findings;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A removed route counts neither for its own findings, nor for those of the routes that stay. */
@Tag("thorough")
final class RemovedRoutesTest extends RoutesAtRest {

    @Test
    void aCallerLosesTheFindingThatARemovedRouteGaveIt() throws Exception {
        assertThat(findingsOf(r -> {
                    r.from("seda:caller").routeId("caller").to("direct:called");
                    r.from("direct:called").routeId("called").to("redlock:a");
                }))
                .containsExactly("caller:queue-in-memory");

        assertThat(findingsWithout("called")).isEmpty();
    }

    @Test
    void aQueueLeavesTheNamespaceWithItsReader() throws Exception {
        assertThat(findingsOf(r -> {
                    led(r, "sender", "timer:a").to("seda:queue");
                    led(r, "reader", "seda:queue");
                }))
                .containsExactly("reader:queue-in-memory");

        assertThat(findingsWithout("reader")).containsExactly("sender:queue-outlasts-leader");
    }

    private List<String> findingsWithout(String routeId) throws Exception {
        assertThat(member.context.removeRoute(routeId)).isTrue();
        return Findings.of(member.context);
    }
}
