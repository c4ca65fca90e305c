// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.Internals;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.testkit.RedisNodes;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader that resigns ends the waits of its routes before its drain times out. */
@Tag("thorough")
final class WaitersInDrainIT extends TwoMembers {

    /** One after the other, the waits would take 80 s. */
    @Test
    void aBacklogBehindABusyLockReachesItsHandler(RedisNodes nodes) throws Exception {
        a.context.getShutdownStrategy().setTimeout(15);
        startBehindBusyLock(nodes, "?timeout=1s");
        IntStream.range(0, 80)
                .forEach(item -> a.context.createProducerTemplate().sendBody("seda:work", item));

        assertThatAllAreRescuedBeforeTheNextTerm(80);
    }

    /** Its source forgets the item, which would therefore wait for an hour. */
    @Test
    @Tag("slow")
    @Tag("lengthy")
    void anItemThatOutwaitsTheHolderReachesItsHandler(RedisNodes nodes) throws Exception {
        a.context.getShutdownStrategy().setTimeout(45);
        startBehindBusyLock(nodes, "");
        a.context.createProducerTemplate().sendBody("seda:work", 0);

        assertThatAllAreRescuedBeforeTheNextTerm(1);
    }

    private void startBehindBusyLock(RedisNodes nodes, String options) throws Exception {
        String lock = UUID.randomUUID().toString();
        nodes.forEach(node -> node.command("SET", "redlock:" + lock, "stranger", "PX", "600000"));
        a.route(TestRoutes.of(r -> {
                    r.onException(Exception.class).handled(true).process(journal.step("rescued"));
                    r.from("master:orders:seda:work").routeId("work").to("redlock:" + lock + options);
                }))
                .start();
        await().until(() -> a.consumes("work"));
        b.route(ticking("b")).start();
    }

    private void assertThatAllAreRescuedBeforeTheNextTerm(int items) {
        Internals.mbeanOf(a.peek("orders")).resign();

        await().until(() -> journal.has("b"));
        assertThat(journal.entries().subList(0, journal.entries().indexOf("b")))
                .hasSize(items)
                .containsOnly("rescued");
    }
}
