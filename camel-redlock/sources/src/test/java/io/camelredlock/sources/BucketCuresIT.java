// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.UUID;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Runs the cure of s3-keeps-objects-in-progress on a real server, also beside steps that free the consumer's thread.
 */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
final class BucketCuresIT {

    private static final String CURE = "&inProgressRepository=#inProgress";
    private static S3Server server;

    private final String bucket = UUID.randomUUID().toString();
    private final S3Client client = server.newClient();
    private final CureRun run;

    BucketCuresIT(@TempDir Path folder) throws IOException {
        server.create(bucket);
        run = new CureRun(folder).sendingWith(item -> server.put(bucket, item, item));
    }

    @BeforeAll
    static void startServer(@TempDir Path folder) throws IOException {
        server = new S3Server(folder);
    }

    @AfterEach
    void stop() {
        run.close();
        client.close();
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "threads", "lock"})
    void aReturningLeaderReadsEveryObject(String shape) throws Exception {
        run.start(r -> {
            r.getContext().addRoutes(new ClearingRoute());
            addPoller(r, CURE, shape);
        });
        run.playCalmDay();
        run.playBadItem();

        loseSecondTermAndReturn();

        run.awaitAll();
        assertThat(run.stored).filteredOn(item -> item < CureRun.CUT).doesNotHaveDuplicates();
    }

    @Test
    void withoutTheCureItLeavesTheRestOfItsPoll() throws Exception {
        run.start(r -> addPoller(r, "", "plain"), "s3-keeps-objects-in-progress")
                .playCalmDay();

        loseSecondTermAndReturn();

        assertThat(run.lost()).contains(CureRun.LAST);
    }

    /** This is why the finding does not advise such a repository. */
    @ParameterizedTest
    @ValueSource(strings = {"threads", "hop"})
    void aRepositoryThatRemembersNothingRepeatsObjectsOnACalmDay(String shape) throws Exception {
        run.send(1, CureRun.CUT - 1);

        run.start(r -> {
            r.bindToRegistry("inProgress", new MemoryIdempotentRepository(new HashMap<>()) {
                @Override
                public boolean add(String key) {
                    return true;
                }
            });
            addPoller(r, CURE + "&delay=10", shape);
        });

        await("a repeat").until(() -> run.stored.size() >= CureRun.CUT);
    }

    private void addPoller(RouteBuilder r, String options, String shape) {
        r.bindToRegistry("s3", client);
        RouteDefinition route = r.from("master:orders:aws2-s3:" + bucket + "?amazonS3Client=#s3" + options);
        run.addWork(
                switch (shape) {
                    case "threads" -> route.threads(1, 1);
                    case "lock" -> route.to("redlock:stock");
                    case "hop" -> route.to("redlock:stock?synchronous=false");
                    default -> route;
                });
    }

    /** Camel happens to clear its repository after the first term. The second begins with one poll of all objects. */
    private void loseSecondTermAndReturn() {
        run.stopSecond();
        RedlockClusterView view = run.first.peek("orders");
        view.setDisabled(true);
        await().until(() -> view.fencingToken().isEmpty());
        run.send(CureRun.CUT, CureRun.LAST);
        view.setDisabled(false);
        run.cutOffUntil(() -> view.fencingToken().isEmpty());
        run.linksOfFirst.heal();
    }

    private static final class ClearingRoute extends RouteBuilder {
        @Override
        public void configure() {
            bindToRegistry("inProgress", MemoryIdempotentRepository.memoryIdempotentRepository(10000));
            from("redlock:orders").filter(body().isEqualTo("gained")).to("bean:inProgress?method=clear");
        }
    }
}
