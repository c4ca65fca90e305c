// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import static org.apache.camel.builder.Builder.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.JmsBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.apache.camel.Processor;
import org.apache.camel.builder.DeadLetterChannelBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** If a source that usually delivers again may not do so, a lock failure reaches whatever could rescue the item. */
@Tag("camel-contract")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ItemsInDoubtIT extends OneItem {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private static final String CLAIM = "update work set state = 'claimed' where state = 'new'";
    private static final String CLAIMING_QUERY = "select * from final table (" + CLAIM + ")";
    private static final String PLAIN_QUERY = "select * from work where state = 'new'";
    private static final String RESET = "?onConsumeFailed=update work set state = 'new'";

    @BeforeEach
    void addTable() {
        var database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        new JdbcTemplate(database).execute("create table work as select cast('new' as varchar) as state");
        member.withShortTtl().context.getRegistry().bind("database", database);
        member.context.getRegistry().bind("take", (Processor)
                item -> journal.write("taken " + item.getMessage().getBody()));
    }

    @Test
    void aRowThatItsQueryHasClaimedReachesTheDeadLetterChannel() throws Exception {
        start("sql:" + CLAIMING_QUERY, route -> loseLockOnceAndStore(withDeadLetters(route)));

        assertThat(entriesAtEnd()).contains("taken {STATE=claimed}");
    }

    @Test
    void onConsumeFailedResetsTheClaimOfTheQuery() throws Exception {
        start("sql:" + CLAIMING_QUERY + RESET, this::loseLockOnceAndStore);

        assertThat(entriesAtSuccess()).containsExactly("ended with LeaseLostException", "stored", "ended well");
    }

    @Test
    void andThatOfAStep() throws Exception {
        start("sql:" + PLAIN_QUERY + RESET, route -> loseLockOnceAndStore(route.to("sql:" + CLAIM)));

        assertThat(entriesAtSuccess()).containsExactly("ended with LeaseLostException", "stored", "ended well");
    }

    @Test
    void aPlainQueryInAFileIsNotInDoubt() throws Exception {
        Path query = Files.writeString(inbox.resolve("query.sql"), "-- the rows to update\n" + PLAIN_QUERY);
        start(
                "master:rows:sql:file:" + query + "?onConsume=delete from work",
                route -> loseLockOnceAndStore(withDeadLetters(route)));

        assertThat(entriesAtSuccess()).containsExactly("ended with LeaseLostException", "stored", "ended well");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMessageThatAStepHasPolledBesideAFileReachesTheDeadLetterChannel(boolean isTimer) throws Exception {
        String folder = "file:" + inbox + "?initialDelay=0";
        start(isTimer ? "timer:fetch?repeatCount=1" : folder, route -> {
            withDeadLetters(route);
            if (isTimer) {
                route.pollEnrich(folder);
            }
            loseLockOnceAndStore(route.pollEnrich("seda:orders").filter(body().isNotNull()));
        });
        member.context.createProducerTemplate().sendBody("seda:orders", "order");

        assertThat(entriesAtEnd()).contains("taken order");
    }

    @ParameterizedTest
    @ValueSource(strings = {"repeatCount=1", "filterFile=${date:now:yyyy} > 2000"})
    void soDoesAFileThatNoLaterPollMayFind(String option) throws Exception {
        start("file:" + inbox + "?" + option, route -> loseLockOnceAndStore(withDeadLetters(route)));

        assertThat(entriesAtEnd()).anyMatch(entry -> entry.startsWith("taken"));
    }

    @Test
    void soDoesTheFileOfATimerThatFiresOnce() throws Exception {
        start(
                "timer:fetch?repeatCount=1",
                route -> loseLockOnceAndStore(withDeadLetters(route).pollEnrich("file:" + inbox + "?initialDelay=0")));

        assertThat(entriesAtEnd()).anyMatch(entry -> entry.startsWith("taken"));
    }

    @Test
    void moveFailedTakesAFileThatNoLaterPollMayFind() throws Exception {
        start("file:" + inbox + "?repeatCount=1&moveFailed=failed", this::loseLockOnceAndStore);

        await().until(() -> Files.exists(inbox.resolve("failed/item")));
    }

    @Test
    void soDoesAMessageWhoseFailureWouldBecomeItsReply() throws Exception {
        member.context.addComponent("jms", BROKER.component());
        start(
                "jms:asked?transacted=true&transferException=true",
                route -> loseLockOnceAndStore(withDeadLetters(route)));
        member.context.createProducerTemplate().sendBody("jms:asked", "order");

        await().until(() -> journal.has("taken order"));
    }

    private static RouteDefinition withDeadLetters(RouteDefinition route) {
        return route.errorHandler(new DeadLetterChannelBuilder("bean:take"));
    }

    private void loseLockOnceAndStore(ProcessorDefinition<?> block) {
        block.to("redlock:a").process(this::loseLockOnce).process(journal.step("stored"));
    }
}
