// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.component.Internals.viewsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.fixture.LeavingLeader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.support.RoutePolicySupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The consumer of a plain {@code master:} route still runs after its term, as it does for a moment when its member
 * wakes from a freeze. Here it goes on because all listener threads are busy, so the route hears nothing.
 */
@Tag("slow")
@Tag("camel-contract")
final class FormerLeaderIT extends LeavingLeader {

    private static final int LISTENER_THREADS = 32;

    @ParameterizedTest
    @ValueSource(strings = {"timer:tick?period=50", "scheduler:tick?delay=50", "quartz:tick?trigger.repeatInterval=50"})
    void aScheduleRunsNoStep(String source) throws Exception {
        outlastTerm(source);

        await().until(() -> journal.count("ends") >= 3);

        assertThat(journal.entries()).contains("is refused").doesNotContain("works without leading");
    }

    @Test
    void aFileStaysForTheNextLeader(@TempDir Path folder) throws Exception {
        outlastTerm("file:" + folder + "?delete=true&delay=50");

        Path order = Files.writeString(folder.resolve("order"), "1");
        awaitEntry("ends");

        assertThat(journal.entries()).contains("is refused").doesNotContain("works without leading");
        assertThat(order).exists();
    }

    @Test
    void aMessageThatItsQueueWouldForgetIsNotRefused() throws Exception {
        outlastTerm("seda:orders");

        a.context.createProducerTemplate().sendBody("seda:orders", "1");
        awaitEntry("ends");

        assertThat(journal.entries()).containsExactly("works without leading", "ends");
    }

    private void outlastTerm(String source) throws Exception {
        a.withShortTtl();
        start(r -> r.from("master:orders:" + source)
                .routeId("work")
                .routePolicy(new OutcomeWatch())
                .process(item -> journal.write(holdsLease() ? "works" : "works without leading")));
        await().until(() -> a.consumes("work"));
        for (int i = 0; i < LISTENER_THREADS; i++) {
            viewsOf(a.service).member().engine().listeners().execute(this::hang);
        }
        nodes.get(0).kill();
        awaitEndOfLease();
        journal.clear();
    }

    private final class OutcomeWatch extends RoutePolicySupport {

        @Override
        public void onExchangeDone(Route route, Exchange exchange) {
            if (exchange.getException(LeadershipLostException.class) != null) {
                journal.write("is refused");
            }
            journal.write("ends");
        }
    }
}
