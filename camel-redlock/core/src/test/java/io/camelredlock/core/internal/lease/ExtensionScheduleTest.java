// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Loss;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ForwardingNode;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The timing of automatic extensions and of the expiry. */
class ExtensionScheduleTest {

    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final Duration MOMENT = Duration.ofMillis(50);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Member member = cluster.member("a", RedlockOptions.builder().ttl(Duration.ofSeconds(10)));
    private final List<Loss> lost = new ArrayList<>();

    private Lease acquire(LeaseRequest request) {
        Lease lease = cluster.await(member.redlock().acquireAsync(request)).orElseThrow();
        lease.addListener((ended, loss) -> lost.add(loss));
        return lease;
    }

    private LeaseRequest request() {
        return member.redlock().request("orders").autoExtend(true);
    }

    @Test
    void aShortLeaseIsExtendedInTime() {
        acquire(request().ttl(SHORT));

        cluster.pass(SHORT.multipliedBy(20));

        assertThat(lost).isEmpty();
    }

    @Test
    void aShortenedLeaseIsExtendedInTime() {
        Lease lease = acquire(request());
        cluster.await(lease.extendAsync(SHORT));

        cluster.pass(SHORT.multipliedBy(20));

        assertThat(lost).isEmpty();
    }

    /** The third grant arrives during the holder's round, so the engine queues a round of its own behind it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQueuedRoundOfTheEngineKeepsTheDeadlineThatTheHolderWasGiven(boolean autoExtend) {
        member.links().forEach(link -> link.delay(Duration.ofMillis(30)));
        member.link(2).delay(Duration.ofMillis(35));
        Lease lease = acquire(request().ttl(SHORT).autoExtend(autoExtend));

        Duration promised = cluster.await(lease.extendAsync(Duration.ofSeconds(8)));
        cluster.pass(MOMENT);

        assertThat(lease.remaining()).isGreaterThanOrEqualTo(promised.minus(MOMENT));
    }

    @Test
    void aHugeMaxHoldDoesNotOverflow() {
        acquire(request().maxHold(Duration.ofSeconds(Long.MAX_VALUE)));

        cluster.pass(Duration.ofMinutes(1));

        assertThat(lost).isEmpty();
    }

    @Test
    void aHugeExtensionIsRefused() {
        Lease lease = acquire(request());

        assertThatThrownBy(() -> lease.extendByAsync(Duration.ofSeconds(Long.MAX_VALUE)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("maxTtl");
    }

    @Test
    void aShortenedLeaseReportsItsExpiryInTime() {
        Lease lease = acquire(request().autoExtend(false));
        cluster.await(lease.extendAsync(SHORT));

        cluster.pass(SHORT);

        assertThat(lost).extracting(Loss::reason).containsExactly(Loss.Reason.EXPIRED);
    }

    @Test
    void aNodeEmptiedDuringAnExtensionIsHealedAtOnce() {
        Lease lease = acquire(request());
        cluster.pass(MOMENT);
        member.link(2).down(true);
        cluster.servers().get(2).forget();
        cluster.pass(member.redlock().options().nodeTimeout());
        List.of(0, 1).forEach(node -> member.link(node).delay(Duration.ofMillis(5)));

        lease.extendAsync(Duration.ofSeconds(10));
        member.link(2).down(false);
        cluster.pass(MOMENT.multipliedBy(2));

        assertThat(cluster.holders("orders")).isEqualTo(3);
    }

    @Test
    void extensionsThatTimedOutLeaveTheQueue() {
        ModelCluster single = new ModelCluster(1);
        ClientClock clock = new ClientClock(single.time(), 1);
        Congested node = new Congested(
                new ModelNode(single.time(), clock, single.servers().get(0)), new ArrayList<>());
        Redlock engine = new Redlock(
                List.of(node),
                RedlockOptions.builder().takeover(Takeover.GUARDED).build(),
                new Environment(clock, clock, Runnable::run, new Random(1), () -> {}));
        single.await(engine.acquireAsync(engine.request("orders").autoExtend(true)));

        single.pass(Duration.ofSeconds(8));

        assertThat(node.queued()).hasSizeGreaterThan(3);
        assertThat(node.queued().stream().filter(Call::begin).count()).isLessThanOrEqualTo(1);
    }

    /** Leaves every extension in its queue. */
    private record Congested(ModelNode link, List<Call> queued) implements ForwardingNode {
        @Override
        public Optional<Answer> submit(Call call) {
            if (call.command().verb() != Verb.EXTEND) {
                return link.submit(call);
            }
            queued.add(call);
            return Optional.empty();
        }
    }
}
