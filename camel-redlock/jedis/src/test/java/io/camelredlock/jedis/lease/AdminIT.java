// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.lease;

import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Loss;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.integration.HeldLock;
import io.camelredlock.core.integration.LockList;
import io.camelredlock.core.services.Admin;
import io.camelredlock.core.services.Marks;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator on one member sees and frees the locks of another, on three real nodes. */
@Tag("thorough")
class AdminIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(3);

    @RegisterExtension
    final Engines engines = new Engines();

    private static final Resource JOB = Resource.lock("job");

    private RedisNodes nodes;
    private Redlock worker;
    private Admin admin;

    @BeforeEach
    void connect(RedisNodes given) {
        nodes = given;
        worker = engines.connected(nodes.addresses(), RedlockOptions.builder());
        admin = engines.connected(nodes.addresses(), RedlockOptions.builder()).admin();
    }

    @Test
    void anyMemberSeesTheHolderAsItSeesItself() {
        assertThat(admin.holder(JOB)).isEmpty();
        Instant before = Instant.now();
        Lease lease = Engines.hold(worker, "job");

        HeldLock seen = admin.holder(JOB).orElseThrow();

        assertThat(seen.memberId()).isEqualTo(worker.options().memberId());
        assertThat(seen.fencingToken()).hasValue(lease.fencingToken());
        assertThat(seen.grant()).isEqualTo(worker.admin().leases().get(0).grant());
        assertThat(seen.since().orElseThrow())
                .isBetween(before.minusSeconds(1), Instant.now().plusSeconds(1));
    }

    @Test
    void aFollowerSeesWhoLeadsAndSinceWhen() {
        LeaderElection election = worker.election("jobs", new ElectionListener() {});
        election.start();
        await().until(election::isLeader);

        HeldLock seen = admin.holder(Resource.leadership("jobs")).orElseThrow();

        assertThat(seen.memberId()).isEqualTo(election.memberId());
        assertThat(seen.fencingToken()).isEqualTo(election.fencingToken());
        assertThat(seen.since()).isPresent();
    }

    @Test
    void freeingRefusesALaterGrantOfTheSameMember() {
        Lease first = Engines.hold(worker, "job");
        String seen = admin.holder(JOB).orElseThrow().grant();
        first.release();
        Engines.assertGone(nodes, Engines.key("job"));
        assertThat(admin.forceRelease(JOB, seen).wasHeld()).isFalse();
        Lease second = Engines.hold(worker, "job");

        assertThatIllegalStateException()
                .isThrownBy(() -> admin.forceRelease(JOB, seen))
                .withMessageContainingAll("another grant", worker.options().memberId());

        assertThat(second.extend(Duration.ofSeconds(10))).isPositive();
    }

    @Test
    void freeingRemovesAGrantThatWasHealedUnderAnotherToken() {
        Lease lease = Engines.hold(worker, "job");
        Engines.awaitWhole(nodes, worker, lease, Duration.ofSeconds(10));
        nodes.get(0).command("DEL", Engines.key("job"));
        lease.extend(Duration.ofSeconds(10));
        await().until(() -> nodes.get(0).get(Engines.key("job")).isPresent());
        String seen = admin.holder(JOB).orElseThrow().grant();
        assertThat(seen).as("two tokens").contains("-");

        assertThat(admin.forceRelease(JOB, seen).members())
                .containsExactly(worker.options().memberId());

        Engines.assertGone(nodes, Engines.key("job"));
        lease.verify();
        assertThat(lease.loss().map(Loss::reason)).contains(Loss.Reason.FORCE_RELEASED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"redlock:", "", "a[p]p*"})
    void theListHasTheLocksAndNothingElse(String prefix) throws InterruptedException {
        Redlock redlock = Engines.connected(engines.connect(
                Engines.at(nodes.addresses()).keyPrefix(prefix),
                RedlockOptions.builder().takeover(Takeover.CLASSIC)));
        nodes.forEach(node -> node.command("FLUSHALL"));
        List<String> names = List.of("a\n b", "größe", "{x}y");
        names.forEach(name -> Engines.hold(redlock, name));
        Engines.hold(redlock, "released").release();
        LeaderElection election = redlock.election("jobs", new ElectionListener() {});
        election.start();
        await().until(election::isLeader);
        Marks marks = redlock.marks("orders", Duration.ofDays(1));
        assertThat(redlock.acquire(marks.request("1"))).isPresent();
        marks.write("1", 0);

        LockList list = redlock.admin().locks(10);

        assertThat(list.locks()).map(lock -> lock.resource().name()).isEqualTo(names);
        assertThat(list.isTruncated()).isFalse();
    }

    @Test
    void theListSpansManyPagesAndEndsAtItsLimit() {
        nodes.forEach(
                node -> node.command("EVAL", "for i = 1, 10000 do redis.call('SET', 'other:' .. i, '') end", "0"));
        IntStream.range(0, 60).forEach(number -> Engines.hold(worker, "lock-" + number));
        nodes.get(2).kill();

        assertThat(admin.locks(60))
                .returns(false, LockList::isTruncated)
                .returns(60, list -> list.locks().size());
        assertThat(admin.locks(2))
                .returns(true, LockList::isTruncated)
                .returns(2, list -> list.locks().size());
        assertThat(nodes.get(0).calls("scan")).isGreaterThan(5);

        nodes.get(1).kill();
        assertThatThrownBy(() -> admin.locks(5)).isInstanceOf(QuorumUnreachableException.class);
    }

    @Test
    @Tag("slow")
    void theListIsWholeAmongMillionsOfKeysAndDespiteALateAnswer() {
        try (RedisNodes large = RedisNodes.start(1)) {
            RedisNode node = large.get(0);
            // Small portions keep each script within the client's timeout on a busy machine.
            for (int portion = 0; portion < 1_100; portion++) {
                node.command("EVAL", "for i = 1, 2000 do redis.call('SET', ARGV[1] .. i, 1) end", "0", portion + ":");
            }
            Redlock redlock = engines.connected(large.addresses(), RedlockOptions.builder());
            IntStream.range(0, 50)
                    .forEach(number -> redlock.acquireAsync(
                                    redlock.request("lock-" + number).autoExtend(true))
                            .join());
            node.command(
                    "CLIENT",
                    "PAUSE",
                    Long.toString(redlock.options().nodeTimeout().toMillis() * 5 / 4));

            assertThat(redlock.admin().locks(100))
                    .returns(false, LockList::isTruncated)
                    .returns(50, list -> list.locks().size());
            assertThat(node.calls("scan")).as("short steps").isGreaterThan(2_000);

            Thread.currentThread().interrupt();
            LockList interrupted = redlock.admin().locks(100);
            assertThat(Thread.interrupted()).isTrue();
            assertThat(interrupted.isTruncated()).isTrue();
            redlock.close();
        }
    }

    @Test
    void badInputIsRefusedByName() {
        assertThatIllegalArgumentException().isThrownBy(() -> admin.locks(0)).withMessageStartingWith("limit");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> admin.locks(Admin.MOST_LOCKS + 1))
                .withMessageStartingWith("limit");
        for (String grant : List.of("", "*", "3f9a")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> admin.forceRelease(JOB, grant))
                    .withMessageStartingWith("grant");
        }
    }
}
