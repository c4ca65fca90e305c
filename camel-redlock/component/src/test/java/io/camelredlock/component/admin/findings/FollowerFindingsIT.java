// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TwoMembers;
import java.nio.file.Path;
import java.util.List;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("camel-contract")
final class FollowerFindingsIT extends TwoMembers {

    @Test
    void aFollowerHasTheFindingsOfTheLeader(@TempDir Path inbox) throws Exception {
        for (TestMember member : List.of(a, b)) {
            member.context.getRegistry().bind("once", new RedlockIdempotentRepository("inbox"));
            RouteBuilder.addRoutes(member.context, r -> {
                r.from("file:" + inbox + "?readLock=idempotent&idempotentRepository=#once")
                        .routeId("inbox")
                        .routePolicy(ClusteredRoutePolicy.forNamespace("orders"))
                        .stop();
                r.from("master:orders:timer:poll")
                        .routeId("poll")
                        .aggregate(r.constant(1), AggregationStrategies.useLatest())
                        .completionSize(9)
                        .stop();
            });
            member.start();
            await().until(() ->
                    a.context.getRouteController().getRouteStatus("inbox").isStarted());
        }

        assertThat(b.context.getRouteController().getRouteStatus("inbox").isStarted())
                .isFalse();
        assertThat(Findings.of(b.context))
                .containsExactly("inbox:file-name-as-key", "poll:open-groups")
                .isEqualTo(Findings.of(a.context));
    }
}
