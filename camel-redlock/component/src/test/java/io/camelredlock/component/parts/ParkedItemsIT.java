// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import static org.apache.camel.builder.Builder.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.FolderServers;
import io.camelredlock.component.fixture.TestRoutes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.camel.builder.DeadLetterChannelBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * A source that parks failed items still parks a bad one, but not a good one. In most cases the item first loses its
 * lock, and then turns out to be bad.
 */
@Tag("camel-contract")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ParkedItemsIT extends OneItem {

    private static final List<String> LOST_THEN_BAD = List.of("ended with LeaseLostException", "ended with BadInput");

    @BeforeEach
    void shortenTtl() {
        member.withShortTtl();
    }

    @ParameterizedTest
    @CsvSource({
        "file, moveFailed=failed, failed/item",
        "file, preMove=busy&readLock=markerFile, busy/item",
        "file, preMove=busy&moveFailed=failed&delete=true&doneFileName=${file:name}.done, busy/failed/item",
        "ftp, preMove=busy&moveFailed=failed&doneFileName=${file:name}.done, busy/failed/item",
        "sftp, preMove=busy&moveFailed=failed&delete=true, busy/failed/item"
    })
    void aFolderParksOnlyTheBadFile(String scheme, String options, String parked) throws Exception {
        if (options.contains("doneFileName")) {
            Files.createFile(inbox.resolve("item.done"));
        }
        try (FolderServers servers = new FolderServers(inbox.getParent())) {
            start(servers.uri(scheme, inbox.getFileName().toString(), options), this::loseLockAndThenFail);

            await().untilAsserted(() -> assertThat(journal.entries()).isEqualTo(LOST_THEN_BAD));
            assertThat(files()).containsExactly(parked);
            member.close();
        }
    }

    @Test
    void soDoesOneWhoseFileHasMovedIntoAQueue() throws Exception {
        member.route(TestRoutes.of(r -> loseLockAndThenFail(r.from("seda:work"))));
        start("file:" + inbox + "?moveFailed=failed", route -> route.to("seda:work"));

        await().until(() -> journal.entries().size() == 2); // once for each delivery
        assertThat(files()).containsExactly("failed/item");
    }

    @Test
    void aPolledFileComesAgainDespiteADeadLetterChannel() throws Exception {
        start(
                "timer:fetch?period=200",
                route -> route.errorHandler(new DeadLetterChannelBuilder("log:dead"))
                        .pollEnrich("file:" + inbox + "?preMove=busy&moveFailed=failed&move=done&initialDelay=0", 500)
                        .filter(body().isNotNull())
                        .to("redlock:a")
                        .process(this::loseLockOnce)
                        .process(journal.step("stored")));

        await().untilAsserted(() -> assertThat(files()).containsExactly("busy/done/item"));
        assertThat(journal.entries()).containsSubsequence("ended with LeaseLostException", "stored");
    }

    @Test
    void aFileDoesNotMoveBackOverANewOne() throws Exception {
        start(
                "file:" + inbox + "?preMove=busy&repeatCount=1",
                route -> route.to("redlock:a")
                        .process(item -> Files.writeString(inbox.resolve("item"), "new"))
                        .process(this::loseLockOnce)
                        .log("Stored"));

        assertThat(entriesAtEnd()).containsExactly("ended with LeaseLostException");
        assertThat(files()).containsExactly("busy/item", "item");
        assertThat(inbox.resolve("item")).hasContent("new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStopAmidAWaitParksNoFile(boolean isRedisAway) throws Exception {
        redis.get(0).command("SET", "redlock:a", "of another member");
        start(
                "file:" + inbox + "?preMove=busy&moveFailed=failed",
                route -> route.process(journal.step("waits")).to("redlock:a"));
        await().until(() -> journal.has("waits"));
        if (isRedisAway) {
            redis.get(0).kill();
        }

        member.context.getShutdownStrategy().setTimeUnit(TimeUnit.SECONDS);
        member.context.getShutdownStrategy().setTimeout(2);
        member.close();

        entriesAtEnd();
        assertThat(files()).containsExactly("item");
    }

    @Test
    void aTableMarksOnlyTheBadRow() throws Exception {
        var database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        JdbcTemplate table = new JdbcTemplate(database);
        table.execute("create table work as select 'new' as state");
        member.context.getRegistry().bind("database", database);

        start(
                "sql:select * from work where state = 'new'?onConsumeFailed=update work set state = 'bad'",
                this::loseLockAndThenFail);

        await().until(() -> "bad".equals(table.queryForObject("select state from work", String.class)));
        assertThat(journal.entries()).isEqualTo(LOST_THEN_BAD);
    }

    private void loseLockAndThenFail(ProcessorDefinition<?> route) {
        route.to("redlock:a").process(this::loseLockOnce).throwException(new Referee.BadInput());
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(inbox)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> inbox.relativize(file).toString().replace('\\', '/'))
                    .sorted()
                    .toList();
        }
    }
}
