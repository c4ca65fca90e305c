// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.component.Internals.locksOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.testkit.RedisNodes;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One exchange locks through two independent components. */
final class TwoComponentsIT extends OneLockContext {

    private final RedlockComponent second = new RedlockComponent();

    @BeforeEach
    void addSecondComponent(RedisNodes nodes) {
        RedlockConfiguration configuration = second.getConfiguration();
        configuration.setNodes(nodes.addresses());
        configuration.setKeyPrefix("second:");
        locks.context.addComponent("locks", second);
    }

    @Test
    void eachLocksOnItsOwnNodesAndReleasesThere(RedisNodes nodes) throws Exception {
        locks.start(new RouteBuilder() {
            @Override
            public void configure() {
                from("direct:start").to("redlock:orders").to("locks:orders").process(exchange -> {
                    long holding = nodes.stream()
                            .filter(node -> node.get("second:orders").isPresent())
                            .count();
                    locks.journal.write(holding >= 2 ? "held" : "free"); // the third may be late
                });
            }
        });

        assertThat(locks.send("direct:start").getException()).isNull();

        assertThat(locks.journal.entries()).containsExactly("held");
        locks.awaitFree("orders");
        await().until(() -> locksOf(second).held() == 0);
        await().until(() -> nodes.get(0).get("second:orders").isEmpty());
    }
}
