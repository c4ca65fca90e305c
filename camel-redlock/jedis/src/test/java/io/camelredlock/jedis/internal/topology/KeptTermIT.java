// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.jedis.internal.topology.Members.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.jedis.upgrade.OwnershipLog;
import io.camelredlock.jedis.upgrade.VersionedMember;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Each fault hits a leader with the default options (S-P). {@link Members} fails a scenario
 * in which two lead at once. A term that has the same fencing token after a fault has never ended.
 */
@Tag("slow")
@Tag("scenario")
@Tag("servers")
class KeptTermIT {

    private static final String KEY = "redlock-leader:orders";
    private static final Duration LAG = Duration.ofSeconds(10);

    /** By then the key on the old master has expired, and a member that took it there has waited for the lag. */
    private static final Duration AFTERMATH = Duration.ofSeconds(25);

    @TestFactory
    List<DynamicTest> scenarios() {
        return new Scenarios(8)
                .add("address returns", behindAddress(Pair::addressReturns))
                .add("promotion after 12 s", behindAddress(Pair::promotionComesTooLate))
                .add("two fail-overs", behindAddress(Pair::twoFailOvers))
                .add(
                        "killed, ttl=20s",
                        behindAddress(KeptTermIT::longTtl, pair -> pair.promoteAfter(RedisNode::kill, 14)))
                .add(
                        "frozen, ttl=20s",
                        behindAddress(KeptTermIT::longTtl, pair -> pair.promoteAfter(RedisNode::freeze, 14)))
                .add("Sentinel: SENTINEL FAILOVER", () -> behindSentinel(false))
                .add("Sentinel: master killed", () -> behindSentinel(true))
                .add("Sentinel: leader killed", KeptTermIT::leaderKilledBehindSentinel)
                .add("FAILOVER", behindAddress(Pair::plannedFailOver))
                .add("old master stays writable", behindAddress(Pair::oldMasterStaysWritable))
                .add("promotion after 4 s", behindAddress(pair -> pair.promoteAfter(RedisNode::kill, 4)))
                .add("follower stays on the old master", behindAddress(Pair::followerStays))
                .add("old master restarts empty", behindAddress(Pair::oldMasterRestartsEmpty))
                .add("leader cut off", behindAddress(Pair::leaderCutOff))
                .add("leader stops", behindAddress(Pair::leaderStops))
                .add("restart from RDB", () -> restart(true, "--appendonly", "no"))
                .add("restart from AOF", () -> restart(true, "--appendonly", "yes"))
                .add("restart without data", () -> restart(false, "--appendonly", "no"))
                .tests();
    }

    private static RedlockOptionsBuilder usual() {
        return RedlockOptions.builder();
    }

    private static RedlockOptionsBuilder longTtl() {
        return usual().ttl(Duration.ofSeconds(20))
                .extendPeriod(Duration.ofSeconds(1))
                .stepDownMargin(Duration.ofSeconds(2));
    }

    private static ConditionFactory patiently() {
        return Members.patiently().atMost(PATIENCE.multipliedBy(3));
    }

    /** A fault that follows an extension leaves the leader the most time, which a busy machine needs. */
    private static void awaitExtension(RedisNode master) {
        long endMillis = System.nanoTime() / 1_000_000 + master.pttl(KEY);
        patiently().until(() -> System.nanoTime() / 1_000_000 + master.pttl(KEY) > endMillis + 500);
    }

    private static void assertKept(Members members, long term, RedisNode master) {
        members.assertLasts(term, AFTERMATH);
        assertThat(master.info("role")).isEqualTo("master");
        awaitExtension(master);
    }

    private static void assertReplaced(Members members, long term) {
        patiently().until(members::terms, terms -> !terms.isEmpty() && !terms.contains(term));
        assertThat(members.terms()).allMatch(next -> next > term);
    }

    private static void behindSentinel(boolean isKilled) {
        try (RedisNodes nodes = RedisNodes.builder()
                        .sentinel()
                        .failureTimeout(Duration.ofSeconds(30))
                        .start();
                Members members = new Members()) {
            long term = members.compete(2, on(nodes.addresses()), usual());
            awaitExtension(nodes.get(0));
            if (isKilled) {
                // The test decides for the Sentinels, because their own vote may split and then takes longer than a
                // lease.
                nodes.get(0).kill();
                members.assertLasts(term, Duration.ofSeconds(2));
            }

            assertKept(members, term, nodes.replication().failOver(0));
        }
    }

    private static void leaderKilledBehindSentinel() {
        OwnershipLog log = new OwnershipLog();
        try (RedisNodes nodes = RedisNodes.builder().sentinel().start();
                VersionedMember first = VersionedMember.current(log, "ttl=default nodes=" + nodes.addresses());
                VersionedMember second = VersionedMember.current(log, "ttl=default nodes=" + nodes.addresses())) {
            first.ask("compete");
            first.await("leads", "true");
            second.ask("compete");
            second.await("leader", first.ask("id"));

            first.close();

            second.await("leads", "true");
        }
        assertThat(log.violations()).isEmpty();
    }

    private static void restart(boolean keepsData, String... persistence) {
        try (RedisNodes nodes =
                        RedisNodes.builder().nodes(1).arguments(persistence).start();
                Members members = new Members()) {
            RedisNode server = nodes.get(0);
            long term = members.compete(2, on(nodes.addresses()).addressLag(Duration.ZERO), usual());
            awaitExtension(server);
            if (keepsData && server.info("aof_enabled").equals("0")) {
                server.command("SAVE");
            }

            server.kill();
            members.assertLasts(term, Duration.ofSeconds(1));
            if (keepsData) {
                server.restart();
            } else {
                server.restartEmpty();
            }
            assertKept(members, term, server);
        }
    }

    private static Scenarios.Scenario behindAddress(Consumer<Pair> steps) {
        return behindAddress(KeptTermIT::usual, steps);
    }

    private static Scenarios.Scenario behindAddress(Supplier<RedlockOptionsBuilder> options, Consumer<Pair> steps) {
        return () -> {
            try (RedisNodes nodes = RedisNodes.builder()
                            .nodes(2)
                            .arguments("--repl-diskless-sync", "no")
                            .start();
                    Pair pair = new Pair(nodes)) {
                pair.begin(options);
                steps.accept(pair);
            }
        };
    }

    /** A master and its replica. Each member has its own view of the address, and the first one leads. */
    private static final class Pair implements AutoCloseable {

        private final Members members = new Members();
        private final List<FaultProxy> views = new ArrayList<>();
        private final RedisNode old;
        private final RedisNode next;
        private long term;

        Pair(RedisNodes nodes) {
            old = nodes.get(0);
            next = nodes.get(1);
        }

        void begin(Supplier<RedlockOptionsBuilder> options) {
            next.command("REPLICAOF", old.host(), Integer.toString(old.port()));
            awaitSync(next);
            term = join(options.get());
            join(options.get());
            patiently().until(() -> members.leaderSeenBy(1).isPresent());
            awaitExtension(old);
            awaitSync(next);
        }

        private static void awaitSync(RedisNode replica) {
            patiently().until(() -> replica.info("master_link_status").equals("up"));
        }

        /**
         * Adds a candidate whose address leads to the old master. Without a cluster id, Redis would refuse all views
         * but the first.
         */
        private long join(RedlockOptionsBuilder options) {
            FaultProxy view = old.newProxy();
            views.add(view);
            return members.compete(
                    1, on(view.address()).clusterId("one-address").addressLag(LAG), options);
        }

        private void moveAddress(RedisNode server) {
            views.forEach(view -> view.moveTo(server));
        }

        private void promote() {
            next.command("REPLICAOF", "NO", "ONE");
        }

        private void failOver(RedisNode from, RedisNode to) {
            from.command("FAILOVER");
            patiently().until(() -> to.info("role").equals("master"));
            moveAddress(to);
        }

        /** Only the leader follows the promotion. */
        private void split() {
            promote();
            views.get(0).moveTo(next);
            views.get(0).reset();
        }

        void plannedFailOver() {
            failOver(old, next);
            assertKept(members, term, next);
        }

        void twoFailOvers() {
            failOver(old, next);
            members.assertLasts(term, Duration.ofSeconds(15));
            awaitSync(old);
            failOver(next, old);
            assertKept(members, term, old);
        }

        void oldMasterStaysWritable() {
            promote();
            moveAddress(next);
            assertKept(members, term, next);
        }

        void promoteAfter(Consumer<RedisNode> fault, int seconds) {
            fault.accept(old);
            members.assertLasts(term, Duration.ofSeconds(seconds));
            promote();
            moveAddress(next);
            assertKept(members, term, next);
        }

        void promotionComesTooLate() {
            old.kill();
            patiently().during(Duration.ofSeconds(12)).until(() -> !old.isRunning());
            promote();
            moveAddress(next);
            assertReplaced(members, term);
        }

        /** The roll call cannot end without the follower, which may lead on the old master meanwhile. */
        void followerStays() {
            split();
            assertReplaced(members, term);
            moveAddress(next);
            awaitExtension(next);
            members.awaitLastingTerm();
        }

        void oldMasterRestartsEmpty() {
            split();
            moveAddress(next);
            old.kill();
            old.restartEmpty();
            join(usual());
            members.assertLasts(term, Duration.ofSeconds(7));
            moveAddress(next);
            assertKept(members, term, next);
        }

        /** The old master has never been demoted, and has the term's key no more. */
        void addressReturns() {
            oldMasterStaysWritable();
            moveAddress(old);
            assertKept(members, term, old);
        }

        void leaderCutOff() {
            views.get(0).cut();
            assertReplaced(members, term);
        }

        void leaderStops() {
            members.stop(0);
            assertReplaced(members, term);
            assertThat(members.engine(1).takeoverDelay()).isEmpty();
        }

        @Override
        public void close() {
            try (members) {
                views.forEach(FaultProxy::close);
            }
        }
    }
}
