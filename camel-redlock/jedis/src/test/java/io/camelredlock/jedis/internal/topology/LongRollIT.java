// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.upgrade.OwnershipLog;
import io.camelredlock.jedis.upgrade.VersionedMember;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.params.ScanParams;

/** So many members that most of their calls skip an unchanged roll. They must still notice each change of it. */
@Tag("slow")
@Tag("scenario")
final class LongRollIT {

    private static final int MEMBERS = 36;

    @RegisterExtension
    final Engines engines = new Engines();

    @AutoClose
    private final RedisNodes nodes = RedisNodes.start(1);

    private final RedisNode redis = nodes.get(0);
    private final List<Redlock> members = new ArrayList<>();

    @BeforeEach
    void startMembers() {
        Executor threads = Thread.ofVirtual()::start;
        Stream.generate(() -> CompletableFuture.supplyAsync(() -> join(redis.address()), threads))
                .limit(MEMBERS)
                .toList()
                .forEach(started -> members.add(started.join()));
        awaitAdmitted(MEMBERS);
    }

    private Redlock join(String address) {
        return engines.connect(Engines.at(address), RedlockOptions.builder());
    }

    private List<String> admittedLines() {
        String marker = redis.get("redlock-node:marker").orElse("none");
        return redis.<List<String>>ask(jedis -> jedis.zrange("redlock-node:roll", 0, -1)).stream()
                .filter(line -> line.startsWith(marker) && line.endsWith(" admitted"))
                .toList();
    }

    private void awaitAdmitted(int count) {
        await().pollInterval(Duration.ofMillis(100)).until(() -> admittedLines().size() == count);
    }

    /** A member that had missed a change of the roll would spoil the roll call, and the lease with it. */
    private void assertLeaseOutlastsRestart(int count) {
        Lease held = Engines.hold(members.getFirst(), "orders");
        redis.kill();
        redis.restartEmpty();
        awaitAdmitted(count);
        assertThat(held.extend(members.getFirst().options().ttl())).isPositive();
        held.release();
    }

    @Test
    void mostCallsSkipTheRollAndMissNoMemberThatComesOrGoes() {
        awaitCalls(3); // Each member reads the roll once more after its last change.
        long reads = redis.calls("zrange");
        long calls = callsOfRoll();
        awaitCalls(6);
        assertThat(redis.calls("zrange") - reads)
                .as("a third of the calls, and the rarer reads of settings and marks")
                .isLessThan(callsOfRoll() - calls);

        Redlock newcomer = join(redis.address());
        assertThat(newcomer.acquireAsync(newcomer.request("free").timeout(Duration.ofSeconds(10))))
                .as("sooner than its own wait would end")
                .succeedsWithin(Duration.ofSeconds(15));
        members.removeLast().close();
        awaitCalls(3);

        assertLeaseOutlastsRestart(MEMBERS);
    }

    private void awaitCalls(int ofEachMember) {
        long before = callsOfRoll();
        await().pollInterval(Duration.ofMillis(100))
                .until(() -> callsOfRoll() - before > (long) ofEachMember * MEMBERS);
    }

    /** Each line's score is the number of its member's calls. Unlike ZRANGE, this command disturbs no count. */
    private long callsOfRoll() {
        return redis
                .ask(jedis -> jedis.zscan("redlock-node:roll", "0", new ScanParams().count(10_000)))
                .getResult()
                .stream()
                .filter(entry -> entry.getElement().contains(" admitted"))
                .mapToLong(line -> (long) line.getScore())
                .sum();
    }

    @Test
    void aSilentMemberIsNoticedAndRemovedButNoLivingOne() {
        List<String> living = admittedLines();
        FaultProxy link = nodes.links().to(0);
        join(link.address());
        awaitAdmitted(MEMBERS + 1);

        link.cut();

        await().until(() -> members.getFirst().rollCallObstacle().orElse("").contains("stopped reporting"));
        await().pollInterval(Duration.ofMillis(100))
                .until(() -> members.stream()
                        .allMatch(member -> member.rollCallObstacle().isEmpty()));
        assertThat(admittedLines()).containsExactlyInAnyOrderElementsOf(living);
        assertLeaseOutlastsRestart(MEMBERS);
    }

    /** The script of that release drops the stamp, whether or not it changes a line. */
    @Test
    @Tag("upgrade")
    void aMemberOfThePreviousReleaseIsAdmittedAndForgotten() {
        List<String> living = admittedLines();
        String settings = "ttl=default takeover=ROLL_CALL addressLag=0 clusterId=test nodes=" + redis.address();
        try (VersionedMember released = VersionedMember.released(new OwnershipLog(), settings)) {
            assertThat(released.ask("acquire")).isEqualTo("true");
            awaitAdmitted(MEMBERS + 1);
            assertThat(members.getFirst().tryAcquire("orders")).isEmpty();
            released.ask("release");
            Engines.hold(members.getLast(), "orders");
            assertThat(released.ask("try")).isEqualTo("false");
        }

        awaitAdmitted(MEMBERS);
        assertThat(admittedLines()).containsExactlyInAnyOrderElementsOf(living);
    }
}
