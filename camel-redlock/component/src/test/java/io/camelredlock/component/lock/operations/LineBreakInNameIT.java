// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.OneLockContext;
import org.apache.camel.Exchange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A name comes from a message, so no error may let it begin a line of the log. */
@Tag("thorough")
final class LineBreakInNameIT extends OneLockContext {

    private static final String LOCK = "redlock:orders?lockName=${body}";
    private static final String TWO = LOCK + ",b&separator=,";

    @ParameterizedTest
    @ValueSource(strings = {"blank", "notHeld", "copy", "part", "status", "tick", "permit"})
    void anErrorEscapesTheName(String way) throws Exception {
        startRoutes(r -> {
            r.from("direct:blank").to(LOCK + ",&separator=,");
            r.from("direct:notHeld").to(LOCK + "&operation=release");
            r.from("direct:copy").to(LOCK).multicast().to(LOCK);
            r.from("direct:part").to(TWO).to(LOCK + "&operation=release");
            r.from("direct:status").to(TWO + "&operation=status");
            r.from("direct:tick").to(LOCK).to(LOCK + "&operation=oncePerTick&period=1h");
            r.from("direct:permit").to(LOCK + "&permits=2").to(LOCK + "&operation=handover");
        });

        Exchange done = locks.template()
                .send("direct:" + way, order -> order.getMessage().setBody("a\nERROR"));

        assertThat(done.getException()).hasMessageContaining("a\\nERROR").hasMessageNotContaining("\n");
    }
}
