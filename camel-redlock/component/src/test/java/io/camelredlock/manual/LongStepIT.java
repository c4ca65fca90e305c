// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.AbortSignal;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.camel.Exchange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the manual's check for a long step, whose lease an outage leaves in doubt during the first row. */
@Tag("slow")
@Tag("lengthy")
final class LongStepIT {

    @RegisterExtension
    final RedisNodesExtension redis = RedisNodesExtension.of(1);

    private final List<Object> stored = new CopyOnWriteArrayList<>();
    private final CompletableFuture<?> rowMayEnd = new CompletableFuture<>();
    private LockContext member;
    private FaultProxy link;
    private CompletableFuture<Exchange> call;

    @BeforeEach
    void cutTheMemberOffDuringTheFirstRow(RedisNodes nodes) throws Exception {
        link = nodes.get(0).newProxy();
        member = new LockContext(nodes).withShortTtl();
        member.component().getConfiguration().setNodes(link.address());
        member.start(TestRoutes.of(r -> r.from("direct:import")
                .to("redlock:import")
                .setBody(_ -> List.of(1, 2, 3))
                .process(this::storeAll)));
        call = member.sendAsync("direct:import");

        await().until(() -> !stored.isEmpty());
        LeaseWatch lease = LeaseWatch.of(
                member.component().redlock().admin().leases().getFirst().lease());
        link.cut();
        await().until(lease::isInDoubt);
        rowMayEnd.complete(null);
    }

    @AfterEach
    void stop() {
        rowMayEnd.complete(null);
        link.heal();
        member.close();
    }

    @Test
    void pausesAndGoesOn() {
        await().during(Duration.ofMillis(500)).until(() -> stored.size() == 1 && !call.isDone());
        link.heal();

        assertThat(call).succeedsWithin(PATIENCE).returns(null, Exchange::getException);
        assertThat(stored).containsExactly(1, 2, 3);
    }

    @Test
    void stopsIfAnotherHasHeldTheLock() throws Exception {
        member.keptByOther("import").close();
        link.heal();

        assertThat(call)
                .succeedsWithin(PATIENCE)
                .extracting(Exchange::getException)
                .isInstanceOf(LeaseLostException.class);
        assertThat(stored).containsExactly(1);
    }

    private void storeAll(Exchange exchange) {
        Lease lease = exchange.getProperty(RedlockConstants.LEASE, Lease.class);
        AbortSignal signal = AbortSignal.of(lease);
        for (Object row : exchange.getMessage().getBody(List.class)) {
            signal.throwIfAborted();
            store(row);
        }
    }

    private void store(Object row) {
        stored.add(row);
        rowMayEnd.join();
    }
}
