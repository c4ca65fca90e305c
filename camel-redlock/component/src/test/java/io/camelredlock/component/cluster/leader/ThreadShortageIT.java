// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterEvent;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.impl.engine.DefaultExecutorServiceManager;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.support.EventNotifierSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member recovers when the JVM cannot start a thread for a while. */
@Tag("thorough")
final class ThreadShortageIT extends TwoMembers {

    private static final Set<String> POOLS = Set.of("RedlockListeners", "RedlockEvents", "RedlockRoutes");

    private final Set<String> refused = ConcurrentHashMap.newKeySet();

    private volatile boolean shortage = true;

    @Test
    void listenersNotifiersAndRoutesCatchUp() throws Exception {
        a.context.setExecutorServiceManager(new DefaultExecutorServiceManager(a.context) {
            @Override
            public String resolveThreadName(String name) { // the engine asks for the name of each new thread
                if (shortage && POOLS.contains(name)) {
                    refused.add(name);
                    throw new OutOfMemoryError("unable to create native thread");
                }
                return super.resolveThreadName(name);
            }
        });
        a.context.getManagementStrategy().addEventNotifier(new EventNotifierSupport() {
            @Override
            public void notify(CamelEvent event) {
                if (event instanceof RedlockClusterEvent ours) {
                    journal.write(ours.getKind().name());
                }
            }
        });
        a.addService()
                .route(TestRoutes.of(
                        r -> r.from("redlock:orders").to("redlock:stock").process(journal.step("locked"))));
        a.view("orders").addEventListener(journal.leadership());
        a.start().leading("orders");
        await().until(() -> refused.equals(POOLS));
        assertThat(journal.entries()).doesNotContain("leads", "GAINED", "locked");

        shortage = false;

        await().untilAsserted(() -> assertThat(journal.entries()).contains("leads", "GAINED", "locked"));
    }
}
