// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.upgrade.OwnershipLog;
import io.camelredlock.jedis.upgrade.VersionedMember;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Members that differ in their ttl, and set no {@code maxTtl}, share the nodes (S-N5). */
@Tag("thorough")
final class MixedTtlIT {

    private static final String CONFIG = "redlock-node:config";

    @RegisterExtension
    final Engines engines = new Engines();

    @AutoClose
    private final RedisNodes nodes = RedisNodes.start(3);

    @Test
    @Tag("servers")
    void aRollingChangeOfTheTtlHandsOverAsUsual() {
        Redlock old = member(10);
        LeaderElection leader = compete(old);
        Engines.await().until(leader::isLeader);

        for (int seconds : new int[] {5, 20, 10}) {
            Lease held = Engines.hold(old, "job");
            Redlock next = member(seconds);
            LeaderElection follower = compete(next);
            Engines.await().until(() -> follower.leader().isPresent());
            assertThat(next.tryAcquire("job")).isEmpty();
            held.extend(old.options().ttl());
            assertThat(next.nodeConditions().values()).containsOnly("ok");
            assertThat(leader.isLeader()).isTrue();

            leader.stop(CompletableFuture.completedFuture(null));
            Engines.await()
                    .alias("a hand-over, not an expiry")
                    .atMost(Duration.ofSeconds(3))
                    .until(follower::isLeader);
            old.close();
            old = next;
            leader = follower;
        }
    }

    @Test
    void aNewProcessWaitsForALongerLeaseThatTheNodesLost() {
        Redlock slow = member(20);
        Lease held = Engines.hold(slow, "job");
        long end = System.nanoTime() + held.remaining().toNanos();
        held.abandon();
        slow.close();
        nodes.forEach(RedisNode::flush);

        Redlock quick = member(5);

        assertThatExceptionOfType(TakeoverPendingException.class)
                .isThrownBy(() -> quick.tryAcquire("job"))
                .satisfies(pending ->
                        assertThat(pending.remaining()).isGreaterThan(Duration.ofNanos(end - System.nanoTime())));
    }

    @Test
    @Tag("slow")
    @Tag("scenario")
    void refusesALongerTtlBesideAReleasedMemberWithItsOwnMaxTtl() {
        String settings = "nodes=" + nodes.addresses() + " clusterId=test ttl=10000 maxTtl=10000";
        try (VersionedMember released = VersionedMember.released(new OwnershipLog(), settings)) {
            assertThat(released.ask("acquire")).isEqualTo("true");
            nodes.forEach(node ->
                    Engines.await().until(() -> node.pttl("redlock-node:clients") > 0 && node.pttl(CONFIG) > 0));
            String stored = nodes.get(0).get(CONFIG).orElseThrow();
            double drift = Double.parseDouble(stored.substring(stored.lastIndexOf('|') + 1));

            assertThat(Engines.hold(member(ttl(5).driftFactor(drift)), "shorter")
                            .isValid())
                    .isTrue();
            assertRefused(ttl(20).driftFactor(drift), "maxTtl 10000 ms (here 20000 ms)");
            assertThat(nodes.get(0).get(CONFIG)).contains(stored);
        }
    }

    @Test
    @Tag("servers")
    void aLongerTtlDoesNotLockOutAMemberThatHasJustStarted() {
        RedisNode redis = nodes.get(0);
        Redlock slow = engines.connected(redis.address(), ttl(20));
        Redlock fixed = engines.connected(redis.address(), ttl(10).maxTtl(Duration.ofSeconds(10)));
        Lease held = Engines.hold(fixed, "first");

        assertThatThrownBy(() -> slow.tryAcquire("second")).hasMessageContaining("maxTtl 10000 ms (here 20000 ms)");
        assertThat(held.extend(fixed.options().ttl())).isPositive();
    }

    @Test
    void aMemberWithItsOwnMaxTtlIsRefusedBesideALongerLease() {
        Engines.hold(member(10), "first");
        Engines.hold(member(20), "second");

        assertRefused(ttl(10).maxTtl(Duration.ofSeconds(10)), "maxTtl 20000 ms (here 10000 ms)");
    }

    @Test
    void refusesATtlBeyondTheRangeAndNamesTheOption() {
        Engines.hold(member(60), "job");

        assertRefused(ttl(10), "set the same maxTtl in all members");
    }

    @Test
    @Tag("servers")
    void theLongerTtlStaysOnTheNodeUntilItsLeasesAreOver() {
        RedisNode redis = nodes.get(0);
        Engines.hold(engines.connected(redis.address(), ttl(20)), "long").abandon();
        Redlock quick = engines.connected(redis.address(), ttl(5));

        long before = System.currentTimeMillis();
        Engines.hold(quick, "first").abandon();
        long end = Long.parseLong(redis.ask(jedis -> jedis.hget("{redlock:first}:meta", "x")));
        assertThat(end - before).as("with half the difference in drift").isGreaterThanOrEqualTo(5_375);
        assertThat(redis.get(CONFIG)).contains("test|1|20000|0.05");

        redis.command("PEXPIRE", CONFIG, "4000");
        Engines.hold(quick, "second");
        assertThat(redis.get(CONFIG)).contains("test|1|5000|0.05");
    }

    @Test
    void aShorterTtlDoesNotLockOutAnIdleMemberWithItsOwnMaxTtl() {
        RedisNode redis = nodes.get(0);
        Redlock fixed = engines.connected(redis.address(), ttl(20).maxTtl(Duration.ofSeconds(20)));
        Engines.hold(fixed, "first").abandon();
        Engines.await().until(() -> redis.pttl("redlock-node:clients") > 0);
        Redlock quick = engines.connected(redis.address(), ttl(5));

        redis.command("PEXPIRE", CONFIG, "4000");
        Engines.hold(quick, "second");

        assertThat(redis.pttl(CONFIG)).isGreaterThan(5_000);
        assertThat(Engines.hold(fixed, "third").isValid()).isTrue();
    }

    @Test
    @Tag("servers")
    void aLongerTtlThatNobodyUsesAnyMoreDoesNotLockOutAMemberWithItsOwnMaxTtl() {
        RedisNode redis = nodes.get(0);
        try (Redlock longer = engines.connected(redis.address(), ttl(6))) {
            Engines.hold(longer, "first").release();
        }
        Redlock back = engines.connected(redis.address(), ttl(5));
        Redlock fixed = engines.connect(Engines.at(redis.address()), ttl(5).maxTtl(Duration.ofSeconds(5)));
        assertThatThrownBy(() -> fixed.tryAcquire("second")).hasMessageContaining("maxTtl 6000 ms (here 5000 ms)");

        redis.command("PEXPIRE", CONFIG, "4000");
        Engines.hold(back, "third");

        assertThat(redis.get(CONFIG)).contains("test|1|5000|0.05");
        assertThat(Engines.hold(fixed, "second").isValid()).isTrue();
    }

    private void assertRefused(RedlockOptionsBuilder options, String words) {
        Redlock refused = engines.connect(Engines.at(nodes.addresses()), options);
        Engines.await()
                .untilAsserted(() -> assertThatThrownBy(() -> refused.tryAcquire("free"))
                        .isInstanceOf(QuorumUnreachableException.class)
                        .hasMessageContaining(words));
    }

    private static LeaderElection compete(Redlock engine) {
        LeaderElection election = engine.election("reports", new ElectionListener() {});
        election.start();
        return election;
    }

    private Redlock member(int ttlSeconds) {
        return member(ttl(ttlSeconds));
    }

    private Redlock member(RedlockOptionsBuilder options) {
        return engines.connected(nodes.addresses(), options);
    }

    private static RedlockOptionsBuilder ttl(int seconds) {
        return Engines.ttl(Duration.ofSeconds(seconds)).nodeTimeout(Duration.ofSeconds(1));
    }
}
