// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.claim;

import static io.camelredlock.jedis.claim.Rivals.LOCK;
import static io.camelredlock.jedis.claim.Rivals.TTL;
import static io.camelredlock.jedis.claim.Rivals.assertWorkOutlasts;
import static io.camelredlock.jedis.claim.Rivals.onOneServer;
import static io.camelredlock.jedis.fixture.Engines.await;
import static io.camelredlock.jedis.fixture.Engines.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.jedis.upgrade.ReleasedAclUser;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.Replication;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Work that has lost its lease keeps a rival out, after each kind of outage and on each topology (S-X). */
final class ClaimAfterOutageIT {

    @Test
    void aRivalWaitsForWorkThatOutlastsARestart() throws Exception {
        try (Rivals rivals = new Rivals(RedisNodes.builder().nodes(1))) {
            rivals.use(options -> options.ttl(Duration.ofSeconds(2)), UnaryOperator.identity());
            assertWorkOutlasts(rivals.member("worker"), rivals.member("rival"), () -> restartEmpty(rivals.nodes));
        }
    }

    @TestFactory
    @Tag("slow")
    @Tag("servers")
    List<DynamicTest> outages() {
        Scenarios all =
                new Scenarios(6).add("the preset, a flush during the claim", onOneServer(ClaimAfterOutageIT::rollCall));
        for (int count : List.of(1, 3)) {
            all.add(count + " restart empty", far(count, ClaimAfterOutageIT::restartEmpty))
                    .add(count + " restart with their data", far(count, ClaimAfterOutageIT::restartLate))
                    .add(count + " hang", far(count, ClaimAfterOutageIT::hang))
                    .add(
                            count + " refuse writes",
                            Rivals.on(RedisNodes.builder().nodes(count), ClaimAfterOutageIT::refuse));
        }
        return all.add("a second restart during the claim", far(1, ClaimAfterOutageIT::restartTwice))
                .add("the ACL user of the previous manual", onOneServer(ClaimAfterOutageIT::asReleasedUser))
                .add("the preset, a restart empty", preset(ClaimAfterOutageIT::restartEmpty))
                .add("the preset, a late restart with its data", preset(ClaimAfterOutageIT::restartLate))
                .add(
                        "only an unreleased name waits after a refusal",
                        onOneServer(ClaimAfterOutageIT::waitsAfterRefusal))
                .tests();
    }

    @TestFactory
    @Tag("slow")
    @Tag("scenario")
    @Tag("servers")
    List<DynamicTest> failOvers() {
        return new Scenarios()
                .add("Sentinel", failOver(RedisNodes.builder().sentinel().nodes(1), ClaimAfterOutageIT::killMaster))
                .add("Cluster", failOver(RedisNodes.builder().cluster(), ClaimAfterOutageIT::promoteAndLoseKeys))
                .tests();
    }

    private static Scenarios.Scenario far(int count, Consumer<RedisNodes> outage) {
        return Rivals.on(RedisNodes.builder().nodes(count), rivals -> outlast(rivals, outage));
    }

    private static void outlast(Rivals rivals, Consumer<RedisNodes> outage) throws Exception {
        Redlock worker = rivals.member("worker", rivals.farLinks().addresses());
        assertWorkOutlasts(worker, rivals.member("rival"), () -> outage.accept(rivals.nodes));
    }

    /** The options of {@code preset=failover}, with a shorter ttl. */
    private static RedlockOptionsBuilder preset(RedlockOptionsBuilder options) {
        return options.takeover(Takeover.ROLL_CALL)
                .extendPeriod(TTL.dividedBy(20))
                .stepDownMargin(TTL.dividedBy(10));
    }

    private static Scenarios.Scenario preset(Consumer<RedisNodes> outage) {
        return onOneServer(rivals -> {
            rivals.use(ClaimAfterOutageIT::preset, redis -> redis.addressLag(Duration.ofSeconds(1)));
            outlast(rivals, outage);
        });
    }

    /** A roll call takes less time than lies between two rounds of a claim, and no takeover wait follows it. */
    private static void rollCall(Rivals rivals) throws Exception {
        Duration ttl = Duration.ofSeconds(12);
        rivals.use(options -> preset(options).ttl(ttl), redis -> redis.addressLag(Duration.ofSeconds(1)));
        Redlock worker = rivals.member("worker");
        Redlock rival = rivals.member("rival");
        Callable<Boolean> areAdmitted = () ->
                worker.rollCallObstacle().isEmpty() && rival.rollCallObstacle().isEmpty();
        try (LongWork work = LongWork.under(worker, LOCK)) {
            await().until(areAdmitted);
            rivals.server().command("DEL", key(LOCK));
            work.awaitLoss();
            Engines.pass(ttl); // A member signs only after the deadline of a lost lease.
            await().until(() -> rival.takeoverDelay().isEmpty() && areAdmitted.call());
            await().until(() -> rivals.server().pttl(key(LOCK)) > ttl.toMillis() - 200);

            rivals.server().flush();

            work.assertKeepsOut(Rivals.waiter(rival), ttl.dividedBy(2));
            assertThat(rival.tryAcquire("prices"))
                    .as("another lock, after the roll call")
                    .isPresent();
        }
    }

    private static Scenarios.Scenario failOver(RedisNodes.Builder servers, Consumer<Replication> outage) {
        return Rivals.on(
                servers,
                rivals -> assertWorkOutlasts(
                        rivals.member("worker"),
                        rivals.member("rival"),
                        () -> outage.accept(rivals.nodes.replication())));
    }

    private static void killMaster(Replication shards) {
        RedisNode master = shards.master(0);
        master.kill();
        shards.awaitPromotion(master);
    }

    /** A lease outlasts the fail-over of one shard, so all shards then lose their keys. */
    private static void promoteAndLoseKeys(Replication shards) {
        shards.failOver(0);
        IntStream.range(0, 3).mapToObj(shards::master).toList().forEach(RedisNode::flush);
    }

    private static void restartEmpty(RedisNodes nodes) {
        nodes.forEach(RedisNode::kill);
        nodes.forEach(RedisNode::restartEmpty);
    }

    private static void restartTwice(RedisNodes nodes) {
        restartEmpty(nodes);
        await().until(() -> nodes.get(0).get(key(LOCK)).orElse("").endsWith("!"));
        restartEmpty(nodes);
    }

    private static void restartLate(RedisNodes nodes) {
        nodes.forEach(node -> node.command("SAVE"));
        nodes.forEach(RedisNode::kill);
        Engines.pass(TTL.plusMillis(500));
        nodes.forEach(RedisNode::restart);
        nodes.forEach(node -> assertThat(node.keys("*:meta")).isNotEmpty());
    }

    private static void hang(RedisNodes nodes) {
        nodes.forEach(RedisNode::freeze);
        Engines.pass(TTL.plusMillis(500));
        nodes.forEach(RedisNode::thaw);
    }

    /** The worker returns only after the rival has got the keys, so nothing but the wait after a refusal helps. */
    private static void refuse(Rivals rivals) throws Exception {
        rivals.use(options -> options.maxTtl(Duration.ofSeconds(10)), UnaryOperator.identity());
        NodeLinks links = rivals.farLinks();
        assertWorkOutlasts(rivals.member("worker", links.addresses()), rivals.member("rival"), () -> {
            refuseWrites(rivals.nodes, true);
            Engines.assertGone(rivals.nodes, key(LOCK));
            Engines.pass(Duration.ofSeconds(1));
            links.cut();
            refuseWrites(rivals.nodes, false);
            await().until(() ->
                    rivals.nodes.stream().anyMatch(node -> node.get(key(LOCK)).isPresent()));
            links.heal();
        });
    }

    private static void refuseWrites(RedisNodes nodes, boolean refuses) {
        nodes.forEach(node -> node.command("CONFIG", "SET", "min-replicas-to-write", refuses ? "1" : "0"));
    }

    private static void waitsAfterRefusal(Rivals rivals) throws Exception {
        rivals.use(options -> options.maxTtl(Duration.ofSeconds(30)).driftFactor(0.01), UnaryOperator.identity());
        Redlock member = rivals.member("member");
        member.tryAcquire("released").orElseThrow().release();
        for (String name : List.of("first", "second")) {
            member.tryAcquire(name).ifPresent(Lease::abandon);
        }
        Engines.assertGone(rivals.nodes, key("first"), key("second"));

        rivals.server().command("LPUSH", key("damaged"), "item");
        assertThatThrownBy(() -> member.tryAcquire("damaged")).hasMessageContaining("WRONGTYPE");
        assertThat(member.tryAcquire("first"))
                .as("after the failure of one key")
                .isPresent();

        refuseWrites(rivals.nodes, true);
        assertThatThrownBy(() -> member.tryAcquire("new")).isInstanceOf(QuorumUnreachableException.class);
        refuseWrites(rivals.nodes, false);
        await().ignoreException(QuorumUnreachableException.class)
                .until(() -> member.tryAcquire("released").isPresent());
        assertThatThrownBy(() -> member.tryAcquire("second"))
                .isInstanceOf(TakeoverPendingException.class)
                .hasMessageContaining("refused");
    }

    private static void asReleasedUser(Rivals rivals) throws Exception {
        ReleasedAclUser.create(rivals.server());
        rivals.use(UnaryOperator.identity(), redis -> redis.username("worker").password("password"));
        outlast(rivals, nodes -> nodes.get(0).flush());
        assertThat((List<?>) rivals.server().command("ACL", "LOG"))
                .as("refused commands")
                .isEmpty();
    }
}
