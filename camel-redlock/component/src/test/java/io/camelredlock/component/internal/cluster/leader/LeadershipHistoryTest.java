// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterEvent.Kind;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class LeadershipHistoryTest {

    @Test
    void aLossNeverOvertakesItsGain() throws Exception {
        List<Kind> published = new CopyOnWriteArrayList<>();
        CompletableFuture<Void> telling = new CompletableFuture<>();
        CompletableFuture<Void> mayGoOn = new CompletableFuture<Void>().completeOnTimeout(null, 30, TimeUnit.SECONDS);
        LeadershipHistory history = new LeadershipHistory(() -> {}, () -> true, () -> 0, (kind, detail) -> {
            if (kind == Kind.GAINED) {
                telling.complete(null);
                mayGoOn.join();
            }
            published.add(kind);
        });
        new Thread(() -> history.gained("a")).start();
        assertThat(telling).succeedsWithin(PATIENCE);

        Thread losing = new Thread(() -> history.lost("disabled"));
        losing.start();
        await().until(() -> losing.getState() != Thread.State.RUNNABLE);
        mayGoOn.complete(null);
        losing.join();

        assertThat(published).containsExactly(Kind.GAINED, Kind.LOST);
    }
}
