// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.Verification;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ForwardingNode;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Mandate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A lease ends with the mandates of the servers that voted for it (S-M2). */
class LeaseMandateTest {

    private static final Duration TTL = Duration.ofSeconds(3);

    private final ModelCluster cluster = new ModelCluster(3);
    private final ClientClock clock = new ClientClock(cluster.time(), 1);
    private long[] ageMillis = {0, 0, 0};

    private record Witnessed(ModelNode link, LongSupplier asked) implements ForwardingNode {
        @Override
        public Optional<Answer> submit(Call call) {
            call.begin();
            Mandate mandate = new Mandate(OptionalLong.of(asked.getAsLong()), Duration.ZERO);
            return link.submit(new Call(call.command(), answer -> {
                Evidence shown = answer.evidence();
                call.answer(answer.withEvidence(new Evidence(
                        shown.incarnation(), shown.clock(), shown.vanished(), shown.neverClean(), mandate)));
            }));
        }
    }

    private Redlock engine(Takeover takeover) {
        List<Witnessed> nodes = IntStream.range(0, 3)
                .mapToObj(node -> new Witnessed(
                        new ModelNode(cluster.time(), clock, cluster.servers().get(node)),
                        () -> clock.nanos() - ageMillis[node] * 1_000_000))
                .toList();
        return new Redlock(
                nodes,
                RedlockOptions.builder().ttl(TTL).takeover(takeover).build(),
                new Environment(clock, clock, Runnable::run, new Random(1), () -> {}));
    }

    private void ages(long... millis) {
        ageMillis = millis;
    }

    private Lease acquire(Redlock engine, LeaseRequest request) {
        return cluster.await(engine.acquireAsync(request), Duration.ofSeconds(10))
                .orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(Takeover.class)
    void theOldestMandateOfTheQuorumEndsTheLease(Takeover takeover) {
        Redlock engine = engine(takeover);
        ages(9_000, 100, 2_000);
        Lease lease = acquire(engine, engine.request("orders"));
        assertThat(lease.remaining().toMillis()).isBetween(900L, 968L);

        ages(9_000, 1_000, 100);
        assertThat(cluster.await(lease.extendAsync(TTL)).toMillis()).isBetween(1_900L, 1_968L);

        String handover = cluster.await(lease.handoverAsync(TTL));
        ages(9_000, 1_500, 100);
        assertThat(cluster.await(engine.adoptAsync(handover, as -> as))
                        .remaining()
                        .toMillis())
                .isBetween(1_400L, 1_468L);
    }

    @Test
    void aShortLeaseWorksUnderAnOlderMandate() {
        Redlock engine = engine(Takeover.GUARDED);
        ages(2_000, 2_000, 2_000);
        Lease lease = acquire(engine, engine.request("orders").ttl(Duration.ofMillis(500)));
        assertThat(lease.remaining().toMillis()).isBetween(400L, 468L);
    }

    @Test
    void aShortenedLeaseIsExtendedInTime() {
        Redlock engine = engine(Takeover.GUARDED);
        ages(2_500, 2_500, 2_500);
        Lease lease = acquire(engine, engine.request("orders").autoExtend(true));
        cluster.pass(Duration.ofSeconds(10));
        assertThat(lease.isValid()).isTrue();
    }

    @Test
    void expiredMandatesConfirmNothing() {
        Redlock engine = engine(Takeover.CLASSIC);
        Lease lease = acquire(engine, engine.request("orders"));
        ages(0, 3_000, 3_000);
        assertThat(cluster.await(lease.verifyAsync()).verdict()).isEqualTo(Verification.Verdict.UNKNOWN);
        assertThat(cluster.awaitFailure(lease.extendAsync(TTL)))
                .hasMessageContaining("no majority of the Sentinels or cluster nodes");
        assertThat(cluster.awaitFailure(
                        engine.acquireAsync(engine.request("other").timeout(Duration.ZERO))))
                .isInstanceOf(QuorumUnreachableException.class)
                .hasMessageContaining("no majority of the Sentinels or cluster nodes");
    }
}
