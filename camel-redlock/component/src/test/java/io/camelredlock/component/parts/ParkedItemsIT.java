// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import static org.apache.camel.builder.Builder.body;
import static org.apache.camel.builder.Builder.constant;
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
import org.apache.camel.Exchange;
import org.apache.camel.builder.DeadLetterChannelBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.support.SynchronizationAdapter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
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

    private static final String ROWS =
            "sql:select * from work where state = 'new'?onConsumeFailed=update work set state = 'bad'";

    enum LateFailure {
        ON_COMPLETION,
        OUTPUT_TYPE,
        SYNCHRONIZATION
    }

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
        JdbcTemplate table = addTable();

        start(ROWS, this::loseLockAndThenFail);

        await().until(() -> "bad".equals(table.queryForObject("select state from work", String.class)));
        assertThat(journal.entries()).isEqualTo(LOST_THEN_BAD);
    }

    @ParameterizedTest
    @EnumSource
    void aTableMarksABadRowThatFailsAfterItsLastStep(LateFailure failure) throws Exception {
        JdbcTemplate table = addTable();

        start(ROWS, route -> failLate(failure, route));

        await().until(() -> "bad".equals(table.queryForObject("select state from work", String.class)));
    }

    @Test
    void butNoGoodRowThatLosesItsLockThere() throws Exception {
        JdbcTemplate table = addTable();

        start(
                ROWS,
                route -> route.onCompletion()
                        .modeBeforeConsumer()
                        .to("redlock:a")
                        .process(this::loseLockOnce)
                        .log("Stored")
                        .end()
                        .log("Read"));

        assertThat(entriesAtSuccess()).startsWith("ended with LeaseLostException");
        assertThat(table.queryForObject("select state from work", String.class)).isEqualTo("new");
    }

    @ParameterizedTest
    @EnumSource
    void aFolderParksABadFileThatFailsAfterItsLastStep(LateFailure failure) throws Exception {
        start("file:" + inbox + "?moveFailed=failed", route -> failLate(failure, route));

        entriesAtEnd();
        assertThat(files()).containsExactly("failed/item");
    }

    /** Camel deletes such a done file with the last file of a poll, or with the first file of its name. */
    @ParameterizedTest
    @CsvSource({
        "file, ready, ready, item, ''",
        "file, ready, ready, item, &moveFailed=failed",
        "file, ready, ready, item.xml, ''",
        "file, ${file:name.noext}.done, item.done, item, ''",
        "file, ${file:name.noext}.done, item.done, item.xml, &preMove=busy",
        "ftp, ready, ready, item, ''",
        "sftp, ${file:name.noext}.done, item.done, item.xml, &moveFailed=failed"
    })
    void aSharedDoneFileLastsUntilEachFileIsDone(String scheme, String option, String done, String loser, String more)
            throws Exception {
        Files.createFile(inbox.resolve("item.xml"));
        Files.createFile(inbox.resolve(done));
        String options = "delete=true&sortBy=file:name&doneFileName=" + option + more;
        try (FolderServers servers = new FolderServers(inbox.getParent())) {
            start(
                    servers.uri(scheme, inbox.getFileName().toString(), options),
                    route -> route.errorHandler(new DeadLetterChannelBuilder("log:dead"))
                            .to("redlock:a")
                            .process(file -> {
                                if (loser.equals(file.getMessage().getHeader(Exchange.FILE_NAME_ONLY))) {
                                    loseLockOnce(file);
                                }
                            })
                            .process(journal.step("stored")));

            await().until(() -> journal.count("ended well") == 2);
            assertThat(journal.count("stored")).isEqualTo(2);
            assertThat(files()).isEmpty();
            member.close();
        }
    }

    private static void failLate(LateFailure failure, RouteDefinition route) {
        switch (failure) {
            case ON_COMPLETION -> route.onCompletion().modeBeforeConsumer().throwException(new Referee.BadInput());
            case OUTPUT_TYPE -> route.outputType(UUID.class);
            case SYNCHRONIZATION ->
                route.process(item -> item.getExchangeExtension().addOnCompletion(new SynchronizationAdapter() {
                    @Override
                    public void onComplete(Exchange done) {
                        done.setException(new Referee.BadInput());
                    }
                }));
        }
        route.to("redlock:a").setBody(constant(List.of()));
    }

    private JdbcTemplate addTable() {
        var database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        JdbcTemplate table = new JdbcTemplate(database);
        table.execute("create table work as select 'new' as state");
        member.context.getRegistry().bind("database", database);
        return table;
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
