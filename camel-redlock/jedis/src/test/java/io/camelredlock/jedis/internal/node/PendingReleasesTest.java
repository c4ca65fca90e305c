// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.internal.node.PendingReleases.Pending;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingReleasesTest {

    private static final long NOW = Long.MAX_VALUE - 5; // clocks may overflow

    private final PendingReleases pending = new PendingReleases();

    @Test
    void theyAreHandedOutInTheirOrderAndOnce() {
        pending.add(release("a", 100), NOW);
        pending.add(release("b", 100), NOW);
        pending.add(release("c", 100), NOW);

        assertThat(names(pending.take(2))).containsExactly("a", "b");
        assertThat(names(pending.take(2))).containsExactly("c");
        assertThat(pending.take(2)).isEmpty();
    }

    @Test
    void eachIsSentOnceAndARefusedOneIsKeptUntilItsKeysHaveExpired() {
        pending.add(release("short", 10), NOW);
        pending.add(release("long", 100), NOW + millis(20));
        List<Call> sent = new ArrayList<>();

        pending.deliver(NOW + millis(30), calls -> {
            sent.addAll(calls);
            calls.forEach(call -> call.answer(Answer.failed("the cluster is down")));
        });

        assertThat(sent).hasSize(2);
        assertThat(names(pending.take(9))).containsExactly("long");
    }

    @Test
    void beyondTheLimitTheOldestAreForgotten() {
        for (int i = 0; i <= PendingReleases.MOST; i++) {
            pending.add(release("job-" + i, 100), NOW);
        }

        assertThat(pending.size()).isEqualTo(PendingReleases.MOST);
        assertThat(names(pending.take(1))).containsExactly("job-1");
    }

    @Test
    void undeliveredReleasesStayFirst() {
        pending.add(release("a", 100), NOW);
        pending.add(release("b", 100), NOW);
        List<Pending> taken = pending.take(2);
        pending.add(release("c", 100), NOW);

        pending.giveBack(taken);

        assertThat(names(pending.take(3))).containsExactly("a", "b", "c");
    }

    private static Command release(String name, long ttlMillis) {
        return new Command(
                Verb.RELEASE, List.of(Resource.lock(name)), List.of(Conversation.token(1)), ttlMillis, List.of(), "m");
    }

    private static List<String> names(List<Pending> pending) {
        return pending.stream()
                .map(each -> each.release().resources().get(0).name())
                .toList();
    }

    private static long millis(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }
}
