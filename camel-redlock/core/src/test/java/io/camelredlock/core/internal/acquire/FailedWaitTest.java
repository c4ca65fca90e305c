// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.spi.Environment;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The last round of a takeover wait gets no reply, and the random source throws once. The keys must not stay blocked.
 */
class FailedWaitTest {

    private static final Duration TTL = Duration.ofSeconds(3);

    private final ModelCluster cluster = new ModelCluster(3);
    private final ClientClock clock = new ClientClock(cluster.time(), 1);
    private final Failing random = new Failing();
    private final List<ModelNode> links = cluster.servers().stream()
            .map(server -> new ModelNode(cluster.time(), clock, server))
            .toList();

    /** Throws once, at the chosen call. */
    private static final class Failing extends Random {
        private static final long serialVersionUID = 1L;
        private int numbersLeft;

        Failing() {
            super(1);
        }

        @Override
        public long nextLong() {
            if (--numbersLeft == 0) {
                throw new InternalError("injected");
            }
            return super.nextLong();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theMemberStillBecomesLeader(int number) {
        links.forEach(link -> link.checkEvery(TTL.dividedBy(4)));
        Redlock redlock = new Redlock(
                links,
                RedlockOptions.builder().ttl(TTL).build(),
                new Environment(clock, clock, Runnable::run, random, () -> {}));
        cluster.pass(TTL.multipliedBy(3));
        cluster.servers().forEach(ModelServer::forget);
        LeaderElection election = redlock.election("orders", new ElectionListener() {});
        election.start();
        cluster.pass(TTL);
        assertThat(election.isLeader()).as("while it waits").isFalse();

        links.forEach(link -> link.loseReplies(true));
        random.numbersLeft = number;
        cluster.pass(TTL.dividedBy(4));
        links.forEach(link -> link.loseReplies(false));
        cluster.pass(TTL.multipliedBy(3));

        assertThat(random.numbersLeft).as("it failed").isNotPositive();
        assertThat(election.isLeader()).isTrue();
    }
}
