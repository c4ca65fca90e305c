// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Exchange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Two members poll one folder without a read lock, and take a permit for each file. Both can list the same file. */
@Tag("camel-contract")
class MovedFileIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    @TempDir
    Path inbox;

    private final Journal journal = new Journal();
    private final CompletableFuture<?> firstMayEnd = new CompletableFuture<>();
    private final CompletableFuture<?> secondMayEnd = new CompletableFuture<>();

    @AfterEach
    void letTheWorkEnd() {
        firstMayEnd.complete(null);
        secondMayEnd.complete(null);
    }

    @Test
    void aMemberSparesTheFileThatAnotherHasPreMoved(RedisNodes nodes) throws Exception {
        Files.writeString(inbox.resolve("1"), "first");
        Files.writeString(inbox.resolve("2"), "second");
        try (TestMember a = TestMember.of(nodes, "a");
                TestMember b = TestMember.of(nodes, "b")) {
            start(a, "preMove=.busy&move=../done", firstMayEnd);
            await().until(() -> journal.has("began 1"));
            start(b, "preMove=.busy&move=../done", secondMayEnd);
            await().until(() -> journal.has("began 2"));

            Files.writeString(inbox.resolve(".3"), "third");
            Files.move(inbox.resolve(".3"), inbox.resolve("3"));
            firstMayEnd.complete(null);
            await().until(() -> journal.has("began 3")); // The first member has passed the file 2 of its listing.
            secondMayEnd.complete(null);
        }

        assertThat(inbox.resolve("done/2")).hasContent("second");
    }

    @Test
    void aMemberSparesTheFileThatAnotherHasArchived(RedisNodes nodes) throws Exception {
        Files.writeString(inbox.resolve("1"), "first");
        try (TestMember a = TestMember.of(nodes, "a");
                TestMember b = TestMember.of(nodes, "b")) {
            start(a, "move=done", firstMayEnd);
            start(b, "move=done", secondMayEnd);
            await().until(() -> journal.count("began 1") == 2);

            firstMayEnd.complete(null);
            await().until(() -> Files.exists(inbox.resolve("done/1")));
            secondMayEnd.complete(null);
        }

        assertThat(inbox.resolve("done/1")).hasContent("first");
    }

    private void start(TestMember member, String moves, CompletableFuture<?> mayEnd) throws Exception {
        member.route(TestRoutes.of(routes -> {
            routes.from("file:" + inbox + "?initialDelay=0&sortBy=file:name&" + moves)
                    .to("direct:import");
            routes.from("direct:import").to("redlock:imports?permits=2").process(exchange -> {
                journal.write("began " + exchange.getMessage().getHeader(Exchange.FILE_NAME));
                mayEnd.join();
            });
        }));
        member.start();
    }
}
