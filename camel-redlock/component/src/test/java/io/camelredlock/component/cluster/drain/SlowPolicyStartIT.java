// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.FeedEndpoint;
import io.camelredlock.component.fixture.LeavingLeader;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.support.service.ServiceSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A ClusteredRoutePolicy starts a route on its listener's thread, and since Camel 4.23 on its own. The release waits
 * for both.
 */
@Tag("slow")
@Tag("camel-contract")
final class SlowPolicyStartIT extends LeavingLeader {

    @ParameterizedTest
    @ValueSource(strings = {"disable", "stop"})
    void theReleaseWaitsForARouteThatIsStarting(String how) throws Exception {
        FeedEndpoint.addTo(a, "orders", journal);
        start(r -> r.from("feed://orders")
                .routePolicy(ClusteredRoutePolicy.forNamespace("orders"))
                .process(new SlowInSecondTerm()));
        awaitEntry("connects");
        end("disable");
        awaitEndOfLease();
        a.peek("orders").setDisabled(false);
        awaitEntry("step starts");

        CompletableFuture<Void> end = beginToEnd(how);
        assertThatItKeepsTheLease();
        workMayEnd.countDown();

        awaitEndOfLease();
        assertThat(journal.count("disconnects")).isEqualTo(journal.count("connects"));
        assertThat(end).succeedsWithin(PATIENCE);
    }

    private final class SlowInSecondTerm extends ServiceSupport implements Processor {

        @Override
        protected void doStart() {
            if (journal.has("disconnects")) {
                journal.write("step starts");
                hang();
            }
        }

        @Override
        public void process(Exchange exchange) {}
    }
}
