// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.support.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.camel.builder.AdviceWith;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Routes as an application's tests change them: with wrapped endpoints, or with another consumer. */
@Tag("camel-contract")
final class AdvisedRoutesIT extends TwoMembers {

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"true, false", "false, true", "true, true"})
    void everyFeatureWorksBehindInterceptors(boolean mocks, boolean intercepts, @TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("order"), "7");
        a.context.getRegistry().bind("files", new RedlockIdempotentRepository("files"));
        a.route(TestRoutes.of(r -> {
            if (intercepts) {
                r.interceptSendToEndpoint("*").process(exchange -> {});
            }
            r.from("seda:orders")
                    .to("redlock:stock")
                    .idempotentConsumer(r.body(), new RedlockIdempotentRepository("orders"))
                    .process(journal.step("key"));
            r.from("file:" + folder + "?initialDelay=0&readLock=idempotent&idempotentRepository=#files")
                    .process(journal.step("file"));
            r.from("master:orders:timer:lead?delay=0")
                    .routeId("led")
                    .routePolicy(new RedlockLeadershipPolicy())
                    .process(journal.step("leader"));
            r.from("timer:tick?delay=0").to("direct:job");
            r.from("direct:job").to("redlock:job?operation=oncePerTick").process(journal.step("tick"));
        }));
        if (mocks) {
            AdviceWith.adviceWith(a.context, "led", false, advice -> advice.mockEndpoints());
        }
        a.start();

        a.context.createProducerTemplate().sendBody("seda:orders", "7");

        await().untilAsserted(() -> assertThat(journal.entries()).contains("key", "file", "leader", "tick"));
        assertThat(a.context.getRoute("led").getServices()).hasAtLeastOneElementOfType(MasterRouteShutdown.class);
    }

    @Test
    void aPollerWorksIfItsReplacementKeepsMaster() throws Exception {
        startPoller("master:inbox:direct:test", null);

        a.context.createProducerTemplate().sendBody("direct:test", "7");

        assertThat(journal.entries()).containsExactly("imports");
    }

    @Test
    void theStartShowsHowToReplaceTheConsumerOfAPoller() {
        assertThatThrownBy(() -> startPoller("direct:test", null))
                .hasStackTraceContaining("replaceFromWith(\"master:NAMESPACE:direct:test\")");
    }

    @Test
    void aRefusalSaysThatNothingCompetes() throws Exception {
        startPoller("direct:test", "inbox");

        assertThatThrownBy(() -> a.context.createProducerTemplate().sendBody("direct:test", "7"))
                .cause()
                .isInstanceOf(LeadershipLostException.class)
                .hasMessageContaining("replaceFromWith(\"master:inbox:direct:test\")");
    }

    private void startPoller(String replacement, @Nullable String namespace) throws Exception {
        RedlockLeadershipPolicy policy = new RedlockLeadershipPolicy();
        policy.setNamespace(namespace);
        a.route(TestRoutes.of(r -> r.from("master:inbox:file:inbox")
                .routeId("inbox")
                .routePolicy(policy)
                .process(journal.step("imports"))));
        AdviceWith.adviceWith(a.context, "inbox", false, advice -> advice.replaceFromWith(replacement));
        a.start();
    }
}
