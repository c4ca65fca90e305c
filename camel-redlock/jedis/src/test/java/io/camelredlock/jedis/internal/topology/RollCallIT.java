// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.jedis.internal.topology.Members.on;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Release;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.TakeoverDelay;
import io.camelredlock.jedis.upgrade.ReleasedAclUser;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Faults under {@code takeover=rollCall} with the default ttl (S-P). Every grant checks that the one before it is over
 * and had a lower token.
 */
@Tag("slow")
@Tag("scenario")
@Tag("servers")
class RollCallIT {

    private static final String KEY = "redlock:orders";

    @TestFactory
    List<DynamicTest> scenarios() {
        return new Scenarios(10)
                .add("a holder stays on the old master", pair(Pair::holderStays))
                .add("a new member starts on the old master", pair(Pair::newcomerOnOldMaster))
                .add("two fail-overs in a row", pair(Pair::twoFailOvers))
                .add("a second fail-over amid the roll call", pair(Pair::failOverAmidRollCall))
                .add("the new master lacks the key", pair(Pair::keyIsMissing))
                .add("the new master has missed a release", pair(Pair::releaseIsMissing))
                .add("a member has stopped in order", pair(Pair::memberStopsBefore))
                .add("the master is full", pair(Pair::masterIsFull))
                .add("only some members set maxTtl", pair(Pair::mixingDiffers))
                .add("the user may not write the roll", pair(Pair::permissionIsMissing))
                .add("SENTINEL FAILOVER", RollCallIT::behindSentinel)
                .tests();
    }

    private static RedlockOptionsBuilder rollCall() {
        return RedlockOptions.builder().takeover(Takeover.ROLL_CALL);
    }

    private static ConditionFactory patiently() {
        return Members.patiently().atMost(PATIENCE.multipliedBy(3));
    }

    private static Redlock ready(Redlock engine) {
        patiently().untilAsserted(() -> assertThat(engine.rollCallObstacle()).isEmpty());
        return engine;
    }

    private static CompletableFuture<Lease> after(Lease earlier, Redlock engine) {
        return engine.acquireAsync(
                        engine.request("orders").timeout(Duration.ofMinutes(3)).autoExtend(true))
                .thenApply(Optional::orElseThrow)
                .thenApply(lease -> {
                    assertThat(earlier.isValid()).as("two hold at once").isFalse();
                    assertThat(lease.fencingToken()).isGreaterThan(earlier.fencingToken());
                    return lease;
                });
    }

    /** A lease that is valid for longer than its ttl has been extended. */
    private static void assertLasts(Lease lease, int seconds) {
        patiently()
                .failFast(() -> !lease.isValid())
                .during(Duration.ofSeconds(seconds))
                .until(() -> true);
    }

    /** The whole takeover wait would have outlasted the lease. */
    private static void assertPassesOnEarly(Lease held, Redlock next) {
        ready(next);
        CompletableFuture<Lease> following = after(held, next);
        assertThat(held.release()).isEqualTo(Release.RELEASED);
        following.join();
    }

    private static void behindSentinel() throws InterruptedException {
        try (RedisNodes nodes = RedisNodes.builder()
                        .sentinel()
                        .failureTimeout(Duration.ofSeconds(30))
                        .start();
                Members members = new Members()) {
            long term = members.compete(2, on(nodes.addresses()), rollCall());
            Lease held = Members.acquire(members.engine(0), "orders");
            CompletableFuture<Lease> following = after(held, ready(members.engine(1)));
            nodes.replication().failOver(0);
            assertLasts(held, 14);
            held.release();
            following.join();
            assertThat(members.terms()).containsExactly(term);
        }
    }

    private static Scenarios.Scenario pair(Consumer<Pair> steps) {
        return () -> {
            try (RedisNodes nodes = RedisNodes.builder()
                            .nodes(2)
                            .arguments("--repl-diskless-sync", "no")
                            .start();
                    Pair pair = new Pair(nodes)) {
                steps.accept(pair);
            }
        };
    }

    /** A master and its replica. Each member has its own view of the address, and the ACL user of the manual. */
    private static final class Pair implements AutoCloseable {

        static final Duration LAG = Duration.ofSeconds(10);

        private final Members members = new Members();
        private final List<FaultProxy> views = new ArrayList<>();
        private final RedisNode old;
        private final RedisNode next;
        private final Redlock rival;
        private final Lease held;

        Pair(RedisNodes nodes) throws InterruptedException {
            old = nodes.get(0);
            next = nodes.get(1);
            nodes.forEach(ReleasedAclUser::create);
            next.command("REPLICAOF", old.host(), Integer.toString(old.port()));
            held = Members.acquire(join(rollCall()), "orders");
            rival = ready(join(rollCall()));
            patiently().ignoreExceptions().until(() -> next.get(KEY).isPresent());
        }

        private Redlock join(RedlockOptionsBuilder options) {
            FaultProxy view = old.newProxy();
            views.add(view);
            return members.connect(
                    on(view.address())
                            .clusterId("one-address")
                            .addressLag(LAG)
                            .username("worker")
                            .password("password"),
                    options);
        }

        private void move(int member) {
            views.get(member).moveTo(next);
            views.get(member).reset();
        }

        private void promoteAndMove(int... moving) {
            next.command("REPLICAOF", "NO", "ONE");
            IntStream.of(moving).forEach(this::move);
        }

        private static String waitOf(Redlock engine) {
            return engine.takeoverDelay().map(TakeoverDelay::message).orElse("");
        }

        private static void swapRoles(RedisNode from, RedisNode to) {
            patiently()
                    .until(() -> from.info("connected_slaves").equals("1")
                            && from.info("slave0").contains("online"));
            from.command("FAILOVER");
            patiently().until(() -> to.info("role").equals("master"));
        }

        private static void awaitLines(RedisNode master, String kind, int count) {
            String data = master.info("master_replid");
            patiently()
                    .until(() -> master.ask(jedis -> jedis.zrange("redlock-node:roll", 0, -1)).stream()
                                    .filter(line -> line.contains(data) && line.contains(" " + kind))
                                    .count()
                            == count);
        }

        /** Returns once both members have been admitted on the new master. */
        private void failOver(RedisNode from, RedisNode to) {
            swapRoles(from, to);
            views.forEach(view -> view.moveTo(to));
            awaitLines(to, "admitted", 2);
        }

        /**
         * The rival signs on a master that the holder never sees, so the roll call after the second fail-over cannot
         * end.
         */
        void failOverAmidRollCall() {
            CompletableFuture<Lease> following = after(held, rival);
            swapRoles(old, next);
            move(1);
            awaitLines(next, "signed", 1);
            patiently().until(() -> waitOf(rival).contains("answered the roll call"));
            failOver(next, old);
            held.release();
            following.join();
        }

        void twoFailOvers() {
            failOver(old, next);
            failOver(next, old);
            assertLasts(held, 11);
            assertPassesOnEarly(held, rival);
        }

        /** The holder's address follows after the lag, and its key on the new master is gone. */
        void holderStays() {
            promoteAndMove(1);
            next.command("DEL", KEY, "{" + KEY + "}:meta");
            CompletableFuture<Lease> following = after(held, rival);
            assertLasts(held, 9);
            assertThat(waitOf(rival)).contains("Missing: member-0");
            views.get(0).moveTo(next);
            awaitLines(next, "admitted", 2);
            assertThat(following).isNotDone();
            held.release();
            following.join();
        }

        void newcomerOnOldMaster() {
            promoteAndMove(0, 1);
            old.command("DEL", KEY, "{" + KEY + "}:meta");
            Redlock newcomer = join(rollCall());
            CompletableFuture<Lease> following = after(held, newcomer);
            assertLasts(held, 9);
            views.get(2).moveTo(next);
            ready(newcomer);
            held.release();
            following.join();
        }

        void keyIsMissing() {
            next.command("REPLICAOF", "NO", "ONE");
            next.flush();
            promoteAndMove(0, 1);
            assertLasts(held, 11);
            assertPassesOnEarly(held, rival);
        }

        void releaseIsMissing() {
            next.command("REPLICAOF", "NO", "ONE");
            next.command("PERSIST", KEY);
            held.release();
            promoteAndMove(0, 1);
            after(held, rival).join();
        }

        void memberStopsBefore() {
            ready(join(rollCall())).close();
            assertLasts(held, 4);
            failOver(old, next);
            assertPassesOnEarly(held, rival);
        }

        void masterIsFull() {
            old.command("CONFIG", "SET", "maxmemory", "1");
            assertLasts(held, 22);
        }

        void mixingDiffers() {
            Redlock fixed = join(rollCall().maxTtl(Duration.ofSeconds(10)));
            for (Redlock member : List.of(fixed, rival)) {
                patiently().until(() -> member.rollCallObstacle().orElse("").contains("only some members set maxTtl"));
            }
        }

        void permissionIsMissing() {
            old.command("ACL", "SETUSER", "worker", "-zadd");
            Redlock member = join(rollCall());
            patiently().until(() -> member.rollCallObstacle().orElse("").contains("+zadd"));
            assertThatThrownBy(() -> member.tryAcquire("other"))
                    .isInstanceOf(QuorumUnreachableException.class)
                    .hasMessageContaining("+zadd");
        }

        @Override
        public void close() {
            try {
                members.close();
            } finally {
                views.forEach(FaultProxy::close);
            }
        }
    }
}
