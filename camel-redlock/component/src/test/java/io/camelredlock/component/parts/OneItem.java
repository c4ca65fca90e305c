// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * The set-up of tests in which one member takes one item through the route "in", and the journal says how the item
 * ended.
 */
abstract class OneItem {

    final RedisNodes redis = RedisNodes.start(1);
    final TestMember member = TestMember.of(redis, "a");
    final Journal journal = new Journal();

    /** A step may wait for this. The end of the test completes it, so that no such step holds up the stop. */
    final CompletableFuture<?> mayGoOn = new CompletableFuture<>();

    private final AtomicBoolean hasLostLock = new AtomicBoolean();

    @TempDir
    Path inbox;

    @AfterEach
    void stop() {
        mayGoOn.complete(null);
        member.close();
        redis.close();
    }

    void start(Consumer<RouteDefinition> steps) throws Exception {
        start("file:" + inbox, steps);
    }

    void start(String uri, Consumer<RouteDefinition> steps) throws Exception {
        Files.createFile(inbox.resolve("item"));
        member.addService()
                .route(TestRoutes.of(
                        r -> steps.accept(r.from(uri).routeId("in").process(item -> Referee.noteEnd(item, journal)))))
                .start();
    }

    /** Ends all locks and terms. They would outlast a flush, after which their holder puts the keys back. */
    void deleteLeases() {
        for (String pattern : List.of("redlock:*", "redlock-leader:*")) {
            redis.get(0).keys(pattern).forEach(key -> redis.get(0).command("DEL", key));
        }
    }

    void loseLock(Exchange exchange) {
        deleteLeases();
        Referee.awaitLoss(exchange);
    }

    /** Takes the lock "a" away from the first exchange that comes here. */
    void loseLockOnce(Exchange exchange) {
        if (!hasLostLock.getAndSet(true)) {
            redis.get(0).command("DEL", "redlock:a");
            Referee.awaitLoss(exchange);
        }
    }

    List<String> entriesAtSuccess() {
        await().until(() -> journal.has("ended well"));
        return journal.entries();
    }

    List<String> entriesAtEnd() {
        await().until(() -> journal.entries().stream().anyMatch(entry -> entry.startsWith("ended")));
        return journal.entries();
    }
}
