// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/**
 * Restarts the server of a row while Redis stays well. The server stops amid an item, which then ends without it, and
 * more items wait behind that one. There is only one member, because a change of leader could revive a dead consumer.
 */
final class ServerRestart {

    /** These numbers lie above those of the drill, whose last items the server may still have. */
    private static final List<Integer> ITEMS =
            IntStream.range(1_000_000, 1_000_030).boxed().toList();

    private static final int SENT_BEFORE = 20;
    private static final int HELD = ITEMS.get(5);

    /** Long enough for a client to fail at an acknowledgement, and then at a new connection. */
    private static final Duration OUTAGE = Duration.ofSeconds(13);

    private final RestartableSource source;
    private final Application application;
    private final Queue<Integer> stored = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<?> reached = new CompletableFuture<>();
    private final CompletableFuture<?> mayGoOn = new CompletableFuture<>();

    ServerRestart(Platform platform, Row row, Map<String, String> properties, RestartableSource source) {
        this.source = source;
        this.application = new Application(platform, row, properties, this::hold, stored::add);
    }

    /** Fails unless the route goes on by itself and stores each item. Returns those that it has stored again. */
    List<Integer> repeatedItems() throws Exception {
        send(ITEMS.subList(0, SENT_BEFORE));
        try (RedisNodes redis = RedisNodes.start(1);
                AutoCloseable member = application.start(redis.addresses()).application()) {
            restartAmidAnItem();
            send(ITEMS.subList(SENT_BEFORE, ITEMS.size()));

            await("each item after a restart of the server of " + application.row())
                    .atMost(PATIENCE.multipliedBy(2))
                    .dontCatchUncaughtExceptions()
                    .untilAsserted(() -> assertThat(stored).containsAll(ITEMS));
        }
        return ITEMS.stream()
                .filter(item -> Collections.frequency(stored, item) > 1)
                .toList();
    }

    private void restartAmidAnItem() throws Exception {
        try {
            assertThat(reached).succeedsWithin(PATIENCE.multipliedBy(2));
            source.stop();
        } finally {
            mayGoOn.complete(null);
        }
        Thread.sleep(OUTAGE.toMillis());
        source.startAgain();
    }

    private void hold(int item) {
        if (item == HELD) {
            reached.complete(null);
            mayGoOn.join();
        }
    }

    private void send(List<Integer> items) throws Exception {
        for (int item : items) {
            source.send(item);
        }
    }
}
