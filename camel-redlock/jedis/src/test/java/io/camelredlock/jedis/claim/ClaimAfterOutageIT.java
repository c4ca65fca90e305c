// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.claim;

import static io.camelredlock.jedis.claim.Rivals.LOCK;
import static io.camelredlock.jedis.claim.Rivals.TTL;
import static io.camelredlock.jedis.claim.Rivals.assertWorkOutlasts;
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
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.claim.Rivals.Steps;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.jedis.internal.topology.Scenarios.Scenario;
import io.camelredlock.jedis.upgrade.ReleasedAclUser;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.Replication;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Work that has lost its lease keeps a rival out, after each kind of outage and on each topology (S-X). */
final class ClaimAfterOutageIT {

    private static final Duration TTL_OF_PRESET = Duration.ofSeconds(20);

    @Test
    void aRivalWaitsForWorkThatOutlastsARestart() throws Exception {
        try (Rivals rivals = new Rivals(RedisNodes.builder().nodes(1))) {
            rivals.use(options -> options.ttl(Duration.ofSeconds(2)), UnaryOperator.identity());
            assertWorkOutlasts(rivals.member("worker"), rivals.member("rival"), () -> restartEmpty(rivals));
        }
    }

    @TestFactory
    @Tag("slow")
    @Tag("servers")
    List<DynamicTest> outages() {
        return outages(new Scenarios(6), false).tests();
    }

    @TestFactory
    @Tag("slow")
    @Tag("scenario")
    @Tag("servers")
    List<DynamicTest> failOvers() {
        return failOvers(new Scenarios(), false).tests();
    }

    /** The other tests shorten the ttl and the waits, which must not be what keeps the rival out. */
    @TestFactory
    @Tag("slow")
    @Tag("lengthy")
    List<DynamicTest> allWithTheDefaultOptions() {
        return failOvers(outages(new Scenarios(8), true), true).tests();
    }

    private static Scenarios outages(Scenarios all, boolean hasDefaults) {
        Function<Steps, Scenario> onOne =
                steps -> Rivals.on(RedisNodes.builder().nodes(1), hasDefaults, steps);
        all.add("the preset, a flush during the claim", onOne.apply(ClaimAfterOutageIT::rollCall))
                .add("the preset, a restart empty", onOne.apply(preset(ClaimAfterOutageIT::restartEmpty)))
                .add("the preset, a late restart with its data", onOne.apply(preset(ClaimAfterOutageIT::restartLate)));
        for (int count : List.of(1, 3)) {
            Function<Steps, Scenario> on =
                    steps -> Rivals.on(RedisNodes.builder().nodes(count), hasDefaults, steps);
            all.add(count + " restart empty", on.apply(far(ClaimAfterOutageIT::restartEmpty)))
                    .add(count + " restart with their data", on.apply(far(ClaimAfterOutageIT::restartLate)))
                    .add(count + " hang", on.apply(far(ClaimAfterOutageIT::hang)))
                    .add(count + " refuse writes", on.apply(ClaimAfterOutageIT::refuse));
        }
        return all.add("a second restart during the claim", onOne.apply(far(ClaimAfterOutageIT::restartTwice)))
                .add("a refusal outlasts the lines in the roll", onOne.apply(ClaimAfterOutageIT::refuseLong))
                .add("the ACL user of the previous manual", onOne.apply(ClaimAfterOutageIT::asReleasedUser))
                .add(
                        "only an unreleased name waits after a refusal",
                        onOne.apply(ClaimAfterOutageIT::waitsAfterRefusal));
    }

    private static Scenarios failOvers(Scenarios all, boolean hasDefaults) {
        return all.add(
                        "Sentinel",
                        Rivals.on(
                                RedisNodes.builder().sentinel().nodes(1),
                                hasDefaults,
                                ClaimAfterOutageIT::outlastSentinels))
                .add(
                        "Cluster",
                        Rivals.on(
                                RedisNodes.builder().cluster(),
                                hasDefaults,
                                failOver(ClaimAfterOutageIT::promoteAndLoseKeys)));
    }

    private static Steps far(Consumer<Rivals> outage) {
        return rivals -> outlast(rivals, outage);
    }

    private static void outlast(Rivals rivals, Consumer<Rivals> outage) throws Exception {
        Redlock worker = rivals.member("worker", rivals.farLinks().addresses());
        assertWorkOutlasts(worker, rivals.member("rival"), () -> outage.accept(rivals));
    }

    /** The options of {@code preset=failover}, which has a ttl of 20 s. */
    private static UnaryOperator<RedlockOptionsBuilder> presetWith(Duration ttl) {
        return options -> options.takeover(Takeover.ROLL_CALL)
                .ttl(ttl)
                .extendPeriod(ttl.dividedBy(20))
                .stepDownMargin(ttl.dividedBy(10));
    }

    private static Steps preset(Consumer<Rivals> outage) {
        return rivals -> {
            rivals.use(presetWith(rivals.hasDefaults() ? TTL_OF_PRESET : TTL), lagOf(rivals));
            outlast(rivals, outage);
        };
    }

    /** The manual says 0 for an address that never moves. */
    private static UnaryOperator<JedisOptionsBuilder> lagOf(Rivals rivals) {
        return redis -> redis.addressLag(Duration.ofSeconds(rivals.hasDefaults() ? 0 : 1));
    }

    /** A roll call takes less time than lies between two rounds of a claim, and no takeover wait follows it. */
    private static void rollCall(Rivals rivals) throws Exception {
        Duration ttl = rivals.hasDefaults() ? TTL_OF_PRESET : Duration.ofSeconds(12);
        rivals.use(
                options -> presetWith(rivals.hasDefaults() ? ttl : TTL)
                        .apply(options)
                        .ttl(ttl),
                lagOf(rivals));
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

    private static Steps failOver(Consumer<Replication> outage) {
        return rivals -> assertWorkOutlasts(
                rivals.member("worker"), rivals.member("rival"), () -> outage.accept(rivals.nodes.replication()));
    }

    /** With the default ttl, a roll call would bring the lease through the fail-over. */
    private static void outlastSentinels(Rivals rivals) throws Exception {
        if (rivals.hasDefaults()) {
            rivals.use(options -> options.takeover(Takeover.GUARDED), UnaryOperator.identity());
        }
        failOver(ClaimAfterOutageIT::killMaster).run(rivals);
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

    private static void restartEmpty(Rivals rivals) {
        rivals.nodes.forEach(RedisNode::kill);
        Engines.pass(rivals.ttl()); // A lease would go on through a quicker restart of one server.
        rivals.nodes.forEach(RedisNode::restartEmpty);
    }

    private static void restartTwice(Rivals rivals) {
        restartEmpty(rivals);
        await().until(() -> rivals.server().get(key(LOCK)).orElse("").endsWith("!"));
        rivals.server().kill();
        rivals.server().restartEmpty();
    }

    private static void restartLate(Rivals rivals) {
        rivals.nodes.forEach(node -> node.command("SAVE"));
        rivals.nodes.forEach(RedisNode::kill);
        Engines.pass(rivals.ttl().plusMillis(500));
        rivals.nodes.forEach(RedisNode::restart);
        rivals.nodes.forEach(node -> assertThat(node.keys("*:meta")).isNotEmpty());
    }

    private static void hang(Rivals rivals) {
        rivals.nodes.forEach(RedisNode::freeze);
        Engines.pass(rivals.ttl().plusMillis(500));
        rivals.nodes.forEach(RedisNode::thaw);
    }

    /** The worker returns only after the rival has got the keys, so nothing but the wait after a refusal helps. */
    private static void refuse(Rivals rivals) throws Exception {
        rivals.tune(options -> options.maxTtl(Duration.ofSeconds(10)));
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

    /** Nobody is admitted any more, so a member makes no attempt that Redis could refuse. */
    private static void refuseLong(Rivals rivals) throws Exception {
        rivals.tune(options -> options.ttl(TTL_OF_PRESET));
        Redlock member = rivals.member("member");
        member.tryAcquire(LOCK).orElseThrow().abandon();
        refuseWrites(rivals.nodes, true);
        Engines.pass(member.options().longestHold().plusSeconds(3));

        refuseWrites(rivals.nodes, false);

        await().ignoreExceptions().until(() -> member.tryAcquire("new").isPresent());
        assertThatThrownBy(() -> member.tryAcquire(LOCK))
                .isInstanceOf(TakeoverPendingException.class)
                .hasMessageContaining("refused");
    }

    private static void refuseWrites(RedisNodes nodes, boolean refuses) {
        nodes.forEach(node -> node.command("CONFIG", "SET", "min-replicas-to-write", refuses ? "1" : "0"));
    }

    private static void waitsAfterRefusal(Rivals rivals) throws Exception {
        rivals.tune(options -> options.maxTtl(Duration.ofSeconds(30)).driftFactor(0.01));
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
        outlast(rivals, same -> {
            same.server().command("DEL", key(LOCK));
            await().until(() -> same.server().get(key(LOCK)).orElse("").endsWith("!"));
            same.server().flush();
        });
        assertThat((List<?>) rivals.server().command("ACL", "LOG"))
                .as("refused commands")
                .isEmpty();
    }
}
