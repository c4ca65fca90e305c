// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.RedlockException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.Processor;
import org.apache.camel.builder.DeadLetterChannelBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A recipientList calls beans, which have no steps of their own. The bean "book" meets a lock failure once. */
@Tag("camel-contract")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class BeanRecipientsIT extends OneItem {

    private final AtomicBoolean hasFailed = new AtomicBoolean();

    @BeforeEach
    void addBeans() throws Exception {
        Processor book = part -> {
            if (!hasFailed.getAndSet(true)) {
                throw new RedlockClosedException();
            }
            journal.write("booked");
        };
        Processor clean = part -> part.removeProperties("*");
        member.withShortTtl()
                .route(TestRoutes.of(r ->
                        r.from("direct:list").errorHandler(r.noErrorHandler()).recipientList(r.constant("bean:book"))));
        member.context.getRegistry().bind("book", book);
        member.context.getRegistry().bind("clean", clean);
        member.context.getRegistry().bind("take", journal.step("taken"));
    }

    @Test
    void theFileComesAgainIfAStrategyHidesTheFailure() throws Exception {
        start(route -> route.to("redlock:a")
                .recipientList()
                .constant("bean:take,bean:book")
                .onPrepare(journal.step("prepared"))
                .aggregationStrategy((kept, part) -> kept == null ? part : kept));

        assertThat(entriesAtSuccess())
                .contains("prepared")
                .containsSubsequence("ended with RedlockClosedException", "booked", "ended well");
    }

    @Test
    void aFailOverReachesItsBackup() throws Exception {
        start(route -> route.to("redlock:a")
                .loadBalance()
                .failover(RedlockException.class)
                .to("direct:list", "bean:take"));

        assertThat(entriesAtEnd()).containsExactly("taken", "ended well");
    }

    @Test
    void aRetryOfTheWholeListCuresTheFailure() throws Exception {
        start(route -> {
            route.onException(Exception.class).maximumRedeliveries(1).redeliveryDelay(0);
            route.to("redlock:a").to("direct:list");
        });

        assertThat(entriesAtEnd()).containsExactly("booked", "ended well");
    }

    @Test
    void theFileStillGoesBackAfterARecipientHasRemovedItsProperties() throws Exception {
        start(route -> route.errorHandler(new DeadLetterChannelBuilder("bean:take"))
                .recipientList()
                .constant("bean:clean")
                .end()
                .to("redlock:a")
                .process(this::loseLockOnce)
                .process(journal.step("stored")));

        assertThat(entriesAtSuccess()).containsExactly("ended with LeaseLostException", "stored", "ended well");
    }
}
