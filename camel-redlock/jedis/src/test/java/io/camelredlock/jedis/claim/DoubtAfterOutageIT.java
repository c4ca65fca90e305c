// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.claim;

import static io.camelredlock.jedis.claim.Rivals.LOCK;
import static io.camelredlock.jedis.claim.Rivals.get;
import static io.camelredlock.jedis.claim.Rivals.waiter;
import static io.camelredlock.jedis.fixture.Engines.await;
import static io.camelredlock.jedis.fixture.Engines.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.jedis.claim.Rivals.Steps;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.FullCache;
import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.jedis.upgrade.ReleasedAclUser;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Work goes on through each kind of outage and on each topology, unless another member has held its lock meanwhile
 * (S-J).
 */
final class DoubtAfterOutageIT {

    /** The shortest ttl with which a member's line in the roll lasts as long as with the default one. */
    private static final Duration TTL = Duration.ofSeconds(5);

    /** An outage, which may wait until the work is in doubt. */
    private interface Outage {
        void run(RedisNodes nodes, Runnable awaitDoubt);
    }

    @Test
    void workGoesOnThroughAQuickRestart() throws Exception {
        Rivals.onOneServer(goesOn((nodes, _) -> {
                    nodes.get(0).kill();
                    nodes.get(0).restartEmpty();
                }))
                .run();
    }

    @TestFactory
    @Tag("slow")
    @Tag("servers")
    List<DynamicTest> outages() {
        RedisNodes.Builder three = RedisNodes.builder().nodes(3);
        return new Scenarios(7)
                .add("a late restart empty", Rivals.onOneServer(goesOn(DoubtAfterOutageIT::restartEmpty)))
                .add("a late restart with its data", Rivals.onOneServer(goesOn(DoubtAfterOutageIT::restart)))
                .add("one server hangs", Rivals.onOneServer(goesOn(DoubtAfterOutageIT::hang)))
                .add("one server refuses writes", Rivals.onOneServer(goesOn(DoubtAfterOutageIT::refuseWrites)))
                .add("three servers hang", Rivals.on(three, goesOn(DoubtAfterOutageIT::hang)))
                .add("three servers refuse writes", Rivals.on(three, goesOn(DoubtAfterOutageIT::refuseWrites)))
                .add("an idle rival asks after refused writes", Rivals.on(three, DoubtAfterOutageIT::askAfterRefusals))
                .add("a flush, as the manual's user", Rivals.onOneServer(DoubtAfterOutageIT::flushAsReleasedUser))
                .add("shut out of one server", Rivals.onOneServer(DoubtAfterOutageIT::resumeThenBeOvertaken))
                .add("shut out of three servers", Rivals.on(three, DoubtAfterOutageIT::resumeThenBeOvertaken))
                .add(
                        "overtaken before a flush",
                        Rivals.onOneServer(overtaken(nodes -> nodes.forEach(RedisNode::flush))))
                .tests();
    }

    @TestFactory
    @Tag("slow")
    @Tag("scenario")
    @Tag("servers")
    List<DynamicTest> topologies() {
        Steps shutOut = DoubtAfterOutageIT::resumeThenBeOvertaken;
        return new Scenarios()
                .add("Sentinel fails over", Rivals.on(sentinel(), goesOn(DoubtAfterOutageIT::killMaster)))
                .add("shut out behind Sentinel", Rivals.on(sentinel(), shutOut))
                .add(
                        "overtaken before Sentinel fails over",
                        Rivals.on(sentinel(), overtaken(DoubtAfterOutageIT::failOver)))
                .add("a cluster hangs", Rivals.on(cluster(), goesOn(DoubtAfterOutageIT::hang)))
                .add("shut out of a cluster", Rivals.on(cluster(), shutOut))
                .add("an address moves", Rivals.on(pair(), rivals -> moveAddress(rivals, false)))
                .add("overtaken before an address moves", Rivals.on(pair(), rivals -> moveAddress(rivals, true)))
                .add("a cache hangs", Rivals.on(cache(), evicting(goesOn(DoubtAfterOutageIT::hang))))
                .add("shut out of a cache", Rivals.on(cache(), evicting(shutOut)))
                .add(
                        "overtaken before an eviction",
                        Rivals.on(cache(), overtaken(nodes -> nodes.get(0).evict())))
                .tests();
    }

    private static RedisNodes.Builder sentinel() {
        return RedisNodes.builder().sentinel().nodes(1).failureTimeout(Duration.ofSeconds(5));
    }

    private static RedisNodes.Builder cluster() {
        return RedisNodes.builder().cluster().failureTimeout(Duration.ofSeconds(30));
    }

    private static RedisNodes.Builder pair() {
        return RedisNodes.builder().nodes(2).arguments("--repl-diskless-sync", "no");
    }

    private static RedisNodes.Builder cache() {
        return FullCache.servers("one server", "volatile-lru");
    }

    private static Steps evicting(Steps steps) {
        return rivals -> {
            new FullCache(rivals.nodes).overflow();
            steps.run(rivals);
        };
    }

    private static void restartEmpty(RedisNodes nodes, Runnable awaitDoubt) {
        nodes.forEach(RedisNode::kill);
        awaitDoubt.run();
        nodes.forEach(RedisNode::restartEmpty);
    }

    private static void restart(RedisNodes nodes, Runnable awaitDoubt) {
        nodes.forEach(node -> node.command("SAVE"));
        nodes.forEach(RedisNode::kill);
        awaitDoubt.run();
        nodes.forEach(RedisNode::restart);
    }

    private static void hang(RedisNodes nodes, Runnable awaitDoubt) {
        nodes.forEach(RedisNode::freeze);
        awaitDoubt.run();
        Engines.pass(Duration.ofSeconds(1)); // The keys expire.
        nodes.forEach(RedisNode::thaw);
    }

    private static void refuseWrites(RedisNodes nodes, Runnable awaitDoubt) {
        nodes.forEach(node -> node.command("CONFIG", "SET", "min-replicas-to-write", "1"));
        awaitDoubt.run();
        Engines.assertGone(nodes, key(LOCK));
        nodes.forEach(node -> node.command("CONFIG", "SET", "min-replicas-to-write", "0"));
    }

    /** The rival makes no attempt during the outage, so only its routine checks show it the refusals (S-T10). */
    private static void askAfterRefusals(Rivals rivals) throws Exception {
        prepare(rivals);
        Redlock rival = rivals.member("rival");
        try (LongWork work = LongWork.under(rivals.member("worker"), LOCK)) {
            LeaseWatch watch = LeaseWatch.of(work.lease());
            refuseWrites(rivals.nodes, () -> await().until(watch::isInDoubt));
            CompletableFuture<Lease> waiter = waiter(rival);

            await().failFast("the rival enters beside the work", waiter::isDone).until(watch::isValid);
            work.succeed();
            assertThat(get(waiter).fencingToken()).isGreaterThan(work.lease().fencingToken());
        }
    }

    private static void killMaster(RedisNodes nodes, Runnable awaitDoubt) {
        RedisNode master = nodes.replication().master(0);
        master.kill();
        awaitDoubt.run();
        nodes.replication().awaitPromotion(master);
    }

    /** The replica misses the overtaker's traces. */
    private static void failOver(RedisNodes nodes) {
        nodes.replication().failOver(0).flush();
    }

    private static Steps goesOn(Outage outage) {
        return rivals -> {
            prepare(rivals);
            assertGoesOn(rivals.member("worker"), rivals.member("rival"), doubt -> outage.run(rivals.nodes, doubt));
        };
    }

    private static void prepare(Rivals rivals) {
        rivals.use(options -> options.ttl(TTL), redis -> redis);
        if (rivals.nodes.addresses().contains("sentinel")) {
            rivals.nodes.replication().awaitUptime(Duration.ofSeconds(22)); // S-M5
        }
    }

    /** The rival waits throughout the outage, and gets the lock only when the work has succeeded. */
    private static void assertGoesOn(Redlock worker, Redlock rival, Consumer<Runnable> outage) throws Exception {
        try (LongWork work = LongWork.under(worker, LOCK)) {
            LeaseWatch watch = LeaseWatch.of(work.lease());
            CompletableFuture<Lease> waiter = waiter(rival);
            awaitRoll(worker, rival);

            outage.accept(() -> await().until(watch::isInDoubt));

            await().failFast("the lease is lost", watch::hasEnded)
                    .until(() -> watch.hasMetOutage()
                            && watch.isValid()
                            && worker.takeoverDelay().isEmpty());
            assertThat(waiter).isNotDone();
            work.succeed();
            assertThat(get(waiter).fencingToken()).isGreaterThan(work.lease().fencingToken());
        }
    }

    private static void awaitRoll(Redlock... members) {
        for (Redlock member : members) {
            await().until(() ->
                    member.nodes().size() > 1 || member.rollCallObstacle().isEmpty());
        }
    }

    /** The worker logs in as the user of the previous release's manual, so that the test can shut it out alone. */
    private static Redlock workerWithLogin(Rivals rivals, String addresses) {
        ReleasedAclUser.createOnAll(rivals.nodes);
        rivals.use(
                options -> options.ttl(TTL), redis -> redis.username("worker").password("password"));
        Redlock worker = rivals.member("worker", addresses);
        rivals.use(options -> options.ttl(TTL), redis -> redis);
        return worker;
    }

    private static void shutOutWorker(RedisNodes nodes) {
        for (RedisNode server : ReleasedAclUser.servers(nodes)) {
            server.command("ACL", "SETUSER", "worker", "off");
            server.command("CLIENT", "KILL", "USER", "worker");
        }
    }

    private static void admitWorker(RedisNodes nodes) {
        ReleasedAclUser.servers(nodes).forEach(server -> server.command("ACL", "SETUSER", "worker", "on"));
    }

    private static void flushAsReleasedUser(Rivals rivals) throws Exception {
        Redlock worker = workerWithLogin(rivals, rivals.nodes.addresses());
        assertGoesOn(worker, rivals.member("rival"), _ -> rivals.server().flush());
        assertThat((List<?>) rivals.server().command("ACL", "LOG"))
                .as("refused commands")
                .isEmpty();
    }

    /** The two absences differ only in the rival, which comes and goes during the second. */
    private static void resumeThenBeOvertaken(Rivals rivals) throws Exception {
        prepare(rivals);
        Redlock worker = workerWithLogin(rivals, rivals.nodes.addresses());
        Redlock rival = rivals.member("rival");
        try (LongWork work = LongWork.under(worker, LOCK)) {
            LeaseWatch watch = LeaseWatch.of(work.lease());
            shutOutWorker(rivals.nodes);
            await().until(() -> watch.isInDoubt()
                    && rivals.nodes.stream()
                            .allMatch(node -> node.keys("*" + key(LOCK)).isEmpty()));
            admitWorker(rivals.nodes);
            await().failFast("the lease is lost", watch::hasEnded).until(watch::isValid);

            assertOvertaken(rivals, work, rival, () -> {});
        }
    }

    private static Steps overtaken(Consumer<RedisNodes> lossOfData) {
        return rivals -> {
            prepare(rivals);
            Redlock worker = workerWithLogin(rivals, rivals.nodes.addresses());
            Redlock rival = rivals.member("rival");
            try (LongWork work = LongWork.under(worker, LOCK)) {
                awaitRoll(worker, rival);
                assertOvertaken(rivals, work, rival, () -> lossOfData.accept(rivals.nodes));
            }
        };
    }

    /** The lock is free again when the worker returns, and its call must fail all the same. */
    private static void assertOvertaken(Rivals rivals, LongWork work, Redlock rival, Runnable meanwhile)
            throws Exception {
        LeaseWatch watch = LeaseWatch.of(work.lease());
        shutOutWorker(rivals.nodes);
        try (Lease overtaker = get(waiter(rival))) {
            assertThat(watch.isInDoubt()).isTrue();
            assertThat(overtaker.fencingToken()).isGreaterThan(work.lease().fencingToken());
        }

        meanwhile.run();
        admitWorker(rivals.nodes);

        await().failFast("the work goes on after another holder", watch::isValid)
                .until(watch::hasEnded);
        work.end();
    }

    /** The replica has stopped following before the work began, and no member sets {@code addressLag}. */
    private static void moveAddress(Rivals rivals, boolean isOvertaken) throws Exception {
        RedisNode master = rivals.nodes.get(0);
        RedisNode replica = rivals.nodes.get(1);
        replica.command("REPLICAOF", master.host(), Integer.toString(master.port()));
        await().until(() -> master.info("connected_slaves").equals("1")
                && master.info("slave0").contains("online"));
        FaultProxy address = rivals.nodes.links().to(0);
        Redlock worker = workerWithLogin(rivals, address.address());
        Redlock rival = rivals.member("rival", address.address());
        await().until(() -> master.ask(jedis -> jedis.zrange("redlock-node:roll", 0, -1))
                .toString()
                .contains("|1|"));
        replica.command("REPLICAOF", "NO", "ONE");
        if (isOvertaken) {
            try (LongWork work = LongWork.under(worker, LOCK)) {
                assertOvertaken(rivals, work, rival, () -> {
                    address.moveTo(replica);
                    address.reset();
                });
            }
        } else {
            assertGoesOn(worker, rival, awaitDoubt -> {
                master.kill();
                awaitDoubt.run();
                address.moveTo(replica);
            });
        }
    }
}
