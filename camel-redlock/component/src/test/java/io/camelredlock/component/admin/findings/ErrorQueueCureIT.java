// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.LeavingLeader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A route has the transaction that we advise, and a handler that sends a bad message to an error queue. */
@Tag("thorough")
final class ErrorQueueCureIT extends LeavingLeader {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    @ParameterizedTest
    @ValueSource(strings = {"none", "handled", "otherFactory"})
    void theMessageReachesThatQueueExactlyIfTheRouteHasNoFinding(String cure) throws Exception {
        String errors = cure + "Errors";
        a.context.addComponent("jms", BROKER.component());
        a.context.addComponent("other", BROKER.component());
        start(r -> {
            r.onException(Exception.class)
                    .handled(cure.equals("handled"))
                    .to((cure.equals("otherFactory") ? "other:" : "jms:") + errors);
            r.from("master:orders:jms:" + cure + "?transacted=true&lazyCreateTransactionManager=false")
                    .routeId("work")
                    .process(journal.step("fails"))
                    .throwException(new IllegalArgumentException("no such customer"));
        });

        a.context.createProducerTemplate().sendBody("jms:" + cure, "bad");
        await().until(() -> journal.has("fails") && BROKER.messageCount(cure) == 0);

        boolean isCured = !cure.equals("none");
        await().untilAsserted(() -> assertThat(BROKER.messageCount(errors) > 0).isEqualTo(isCured));
        assertThat(Findings.of(a.context)).isEqualTo(isCured ? List.of() : List.of("work:error-queue-rolled-back"));
    }
}
