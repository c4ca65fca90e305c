// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Loss;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.internal.config.Quorum;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Metrics;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The measurements that an engine reports. */
class MetricsTest {

    private static final Duration TTL = Duration.ofSeconds(3);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Recorded recorded = new Recorded();
    private final Member member = cluster.member("a", RedlockOptions.builder().ttl(TTL), recorded);

    /** Records each measurement. */
    private static final class Recorded implements Metrics {

        private final List<String> told = new ArrayList<>();
        private long leastNanos = Long.MAX_VALUE;

        @Override
        public void round(Verb verb, Result result, long nanos) {
            told.add(verb + " " + result);
            leastNanos = Math.min(leastNanos, nanos);
        }

        @Override
        public void vote(String node, Vote.Kind kind, long nanos) {
            told.add(node + " " + kind);
            leastNanos = Math.min(leastNanos, nanos);
        }

        @Override
        public void takeoverWait(boolean held, long nanos) {
            told.add("waited " + held + " " + nanos / 1_000_000_000);
        }

        @Override
        public void lost(Loss.Reason reason) {
            told.add("lost " + reason);
        }
    }

    @Test
    void aGrantIsARoundWithAVoteOfEachNode() {
        cluster.tryAcquire(member, "orders");
        cluster.pass(TTL);

        assertThat(recorded.told).contains("ACQUIRE GRANTED", "node-1 GRANTED", "node-2 GRANTED", "node-3 GRANTED");
        assertThat(recorded.leastNanos).isPositive();
    }

    @Test
    void anExpiryIsALossButAReleaseIsNot() {
        Lease kept = cluster.tryAcquire(member, "kept").orElseThrow();
        Lease released = cluster.tryAcquire(member, "released").orElseThrow();
        assertThat(member.redlock().leases()).isEqualTo(2);

        cluster.await(released.releaseAsync());
        cluster.pass(TTL);

        assertThat(kept.isValid()).isFalse();
        assertThat(recorded.told.stream().filter(told -> told.startsWith("lost")))
                .containsExactly("lost EXPIRED");
        assertThat(member.redlock().leases()).isZero();
    }

    @Test
    void aTakeoverWaitIsTimed() {
        cluster.servers().forEach(ModelServer::forget);

        cluster.await(member.redlock().acquireAsync(member.redlock().request("orders")), TTL.multipliedBy(3));

        assertThat(recorded.told.stream().filter(told -> told.startsWith("waited")))
                .containsExactly("waited true " + TTL.toSeconds());
    }

    @Test
    void anElectionThatDoesNotLeadIsAWaiter() {
        Member other = cluster.member("b");
        cluster.tryAcquire(other, "orders");
        LeaderElection election = member.redlock().election("orders", new ElectionListener() {});
        assertThat(member.redlock().waiters()).isZero();

        election.start();
        assertThat(member.redlock().waiters()).isEqualTo(1);
        cluster.pass(Duration.ofMillis(500));

        assertThat(election.isLeader()).isTrue();
        assertThat(member.redlock().waiters()).isZero();
    }

    @Test
    void metricsThatFailChangeNothing() {
        Member unlucky = cluster.member("b", RedlockOptions.builder().ttl(TTL), new Metrics() {
            @Override
            public void vote(String node, Vote.Kind kind, long nanos) {
                throw new IllegalStateException("a counter's own trouble");
            }
        });

        assertThat(cluster.tryAcquire(unlucky, "orders")).isPresent();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "GG., GRANTED",
        "GHH, REFUSED",
        "HH., REFUSED",
        "GHF, REFUSED",
        "G-F, NO_QUORUM",
        "FFF, NO_QUORUM",
        "IIG, NO_QUORUM",
        "F, REFUSED"
    })
    void tooManyMissingVotesMeanNoQuorum(String letters, Metrics.Result result) {
        BitSet asked = new BitSet();
        asked.set(0, letters.length());
        Votes votes = Votes.awaited(3, asked);
        for (int node = 0; node < letters.length(); node++) {
            votes = vote(votes, node, letters.charAt(node));
        }

        assertThat(votes.result(Quorum.of(3))).isEqualTo(result);
    }

    private static Votes vote(Votes votes, int node, char letter) {
        String name = "n" + node;
        return switch (letter) {
            case 'G' -> votes.with(node, Votes.vote(name, Answer.granted(List.of())));
            case 'H' -> votes.with(node, Votes.vote(name, Answer.held(new Answer.Present("other", 1))));
            case 'F' -> votes.with(node, Votes.vote(name, Answer.failed("down")));
            case 'I' -> votes.with(node, Votes.vote(name, Answer.ineligible("replica")));
            case '-' -> votes.with(node, Votes.unanswered(name, "no answer"));
            default -> votes;
        };
    }
}
