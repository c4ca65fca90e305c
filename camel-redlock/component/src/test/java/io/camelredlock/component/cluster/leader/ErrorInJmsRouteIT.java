// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.LeavingLeader;
import org.apache.camel.Exchange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A step of a plain {@code master:} route from a transacted queue throws an Error. */
@Tag("camel-contract")
final class ErrorInJmsRouteIT extends LeavingLeader {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    @Test
    void theMessageSkipsItsFurtherStepsComesAgainAndHoldsUpNoDrain() throws Exception {
        a.context.addComponent("jms", BROKER.transacted());
        start(r -> r.from("master:orders:jms:orders").process(this::failOnce).process(journal.step("saves")));
        a.context.createProducerTemplate().sendBody("jms:orders", "1");
        awaitEntry("saves");

        end("disable");

        awaitEndOfLease();
        assertThat(journal.entries()).containsExactly("error", "saves");
    }

    private void failOnce(Exchange message) {
        if (!journal.has("error")) {
            journal.write("error");
            throw new StackOverflowError("thrown by the test");
        }
    }
}
