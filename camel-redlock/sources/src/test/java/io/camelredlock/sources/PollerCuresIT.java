// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockIdempotentRepository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.sql.DataSource;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.model.ConvertBodyDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.TryDefinition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Runs the cures of the findings about folders and tables on a calm day, with a bad item, and through a lost lease. */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
final class PollerCuresIT {

    private static final String INBOX = "file:{{inbox}}?sortBy=file:name&";
    private static final String LED_INBOX = "master:orders:" + INBOX;

    private final CureRun run;

    PollerCuresIT(@TempDir Path folder) throws IOException {
        run = new CureRun(folder);
    }

    @AfterEach
    void stop() {
        run.close();
    }

    /** The cures of pre-move and files-remembered-in-memory lead to these options. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "delete=true",
                "move=done",
                "noop=true&idempotent=false&readLock=idempotent&idempotentRepository=#once&idempotentKey=${file:name}-${file:size}-${file:modified}"
            })
    void aFolderLosesAndRepeatsNoFile(String options) throws Exception {
        run.start(r -> {
            r.bindToRegistry("once", new RedlockIdempotentRepository("inbox"));
            run.addWork(r.from(LED_INBOX + options));
        });

        run.assertThatNothingIsLost();

        assertThat(run.stored).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"moveFailed=failed", "preMove=busy"})
    void aLostLeaseParksNoFile(String option) throws Exception {
        String[] findings = option.startsWith("preMove") ? new String[] {"pre-move"} : new String[0];
        run.start(r -> run.addWork(r.from(LED_INBOX + option)), findings);

        run.loseLease();

        run.awaitAll();
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct:work", "seda:work?waitForTaskToComplete=Always&timeout=0"})
    void aSenderThatWaitsLeavesNoQueueBehind(String target) throws Exception {
        run.start(r -> {
            r.from(LED_INBOX + "delete=true").to(target);
            run.addWork(r.from(target));
        });

        run.assertThatNothingIsLost();

        assertThat(run.begunBesideSuccessor).isEmpty();
    }

    /** The group is open from the calm day on, until the end of the term forces it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForcedCompletionSavesAGroupUnlessTheLeaseIsLost(boolean losesLease) throws Exception {
        Queue<Object> completed = new ConcurrentLinkedQueue<>();
        run.start(r -> {
            RouteDefinition route = r.from(LED_INBOX + "delete=true");
            run.addWork(route);
            route.aggregate(r.constant(1), AggregationStrategies.groupedBody())
                    .completionSize(1_000)
                    .forceCompletionOnStop()
                    .process(group ->
                            completed.addAll((List<?>) group.getMessage().getBody()));
        });
        run.playCalmDay();
        run.playBadItem();

        if (losesLease) {
            run.loseLease();
            run.awaitAll();
        }
        run.first.close();

        assertThat(completed).hasSize(losesLease ? 0 : CureRun.CUT - 1);
    }

    @Test
    void aPollingStepLosesNoFile() throws Exception {
        run.start(r -> {
            TryDefinition block = r.from("master:orders:timer:fetch?period=100")
                    .pollEnrich(INBOX + "delete=true&initialDelay=0", 500)
                    .filter(r.body().isNotNull())
                    .setVariable("file", r.body())
                    .doTry();
            run.addWork(block);
            block.doCatch(NumberFormatException.class)
                    .setBody(r.variable("file"))
                    .to("file:{{rejected}}");
        });

        run.assertThatNothingIsLost();
    }

    @Test
    void aBadRowIsWrittenAsText() throws Exception {
        DataSource database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        JdbcTemplate sql = new JdbcTemplate(database);
        sql.execute("create table orders (item varchar)");
        run.sendingWith(item -> sql.update("insert into orders values (?)", item))
                .start(r -> {
                    r.bindToRegistry("database", database);
                    List<ProcessorDefinition<?>> handler =
                            r.getRouteCollection().getOnExceptions().get(0).getOutputs();
                    handler.add(0, new ConvertBodyDefinition(String.class));
                    run.addWork(r.from(
                            "master:orders:sql:select * from orders?onConsume=delete from orders where item = :#item"));
                });

        run.assertThatNothingIsLost();

        await().untilAsserted(() ->
                assertThat(sql.queryForList("select * from orders")).isEmpty());
    }
}
