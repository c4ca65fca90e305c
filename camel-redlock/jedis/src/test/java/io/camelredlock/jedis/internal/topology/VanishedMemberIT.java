// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.TakeoverDelay;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.Unreachable;
import io.camelredlock.jedis.internal.data.BackupIT;
import io.camelredlock.jedis.upgrade.OwnershipLog;
import io.camelredlock.jedis.upgrade.VersionedMember;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * How long a member with the default options waits for those that have vanished from an address, and when it must
 * expect them on another server (S-J6, S-J8, S-J9).
 */
@Tag("slow")
@Tag("scenario")
final class VanishedMemberIT {

    /** More than the longest hold, and much less than the wait after a promotion. */
    private static final Duration USUAL = Duration.ofSeconds(25);

    private static final Pattern MILLIS = Pattern.compile("(\\d+) ms");

    private interface Steps {
        void run(Address address) throws Exception;
    }

    @TestFactory
    List<DynamicTest> scenarios() {
        return new Scenarios(6)
                .add("the wait names the mode that spares it", on(VanishedMemberIT::waitNamesGuarded))
                .add("a killed process of this machine delays nobody", on(VanishedMemberIT::processIsKilled))
                .add("a replica is missing", on(VanishedMemberIT::replicaIsMissing))
                .add("the replica is still there", on(VanishedMemberIT::replicaStays))
                .add("a backup is no replica", on(VanishedMemberIT::backUp))
                .add("the address moves to a replica that nobody has seen", on(VanishedMemberIT::unseenReplica))
                .tests();
    }

    private static Scenarios.Scenario on(Steps steps) {
        return () -> {
            try (RedisNodes nodes = RedisNodes.builder()
                            .nodes(3)
                            .arguments("--repl-diskless-sync", "no")
                            .start();
                    Members members = new Members()) {
                steps.run(new Address(nodes, members));
            }
        };
    }

    private static void waitNamesGuarded(Address address) throws InterruptedException {
        address.letMemberVanish();
        Redlock next = address.join();

        await().untilAsserted(() -> assertThatThrownBy(() -> next.tryAcquire("free"))
                .isInstanceOf(TakeoverPendingException.class)
                .hasMessageContainingAll("member-0", "takeover=guarded", "short programs"));
        Redlock guarded = address.members.connect(
                Engines.at(address.master().address()), RedlockOptions.builder().takeover(Takeover.GUARDED));
        assertThat(Engines.connected(guarded).tryAcquire("free")).isPresent();
        Members.acquire(next, "other");
    }

    private static void processIsKilled(Address address) {
        String settings =
                "ttl=default takeover=ROLL_CALL nodes=" + address.master().address();
        for (int run = 0; run < 2; run++) {
            try (VersionedMember program = VersionedMember.current(new OwnershipLog(), settings)) {
                await().pollInterval(Duration.ofMillis(100)).until(() -> {
                    String answer = program.ask("try");
                    assertThat(answer).as("a wait for the killed run").doesNotContainPattern("\\d{4} ms");
                    return answer.equals("true");
                });
                program.ask("release");
            }
        }
    }

    /** The wait counts from the last call of the vanished member, so each program waits less than the one before. */
    private static void replicaIsMissing(Address address) {
        address.addReplica(1);
        address.addReplica(2);
        address.letMemberVanish();
        address.nodes.get(2).kill();

        Redlock first = address.join();
        await().until(() -> message(first).contains("lacks a replica"));
        Duration whole = wait(first);
        assertThat(whole).isGreaterThan(Duration.ofSeconds(60));
        await().until(() -> wait(first).compareTo(whole.minusSeconds(10)) < 0);
        first.close();

        assertThat(wait(address.join())).isBetween(USUAL, whole.minusSeconds(5));
    }

    private static void replicaStays(Address address) {
        address.addReplica(1);
        address.letMemberVanish();

        assertThat(wait(address.join())).isLessThan(USUAL);
    }

    private static void backUp(Address address) throws IOException {
        BackupIT.backUp(address.master());
        await().until(() -> address.master().info("connected_slaves").equals("0"));
        address.letMemberVanish();

        assertThat(wait(address.join())).isLessThan(USUAL);
    }

    /** A newcomer on the old master would miss no replica, and so would not outwait a roll call. */
    private static void unseenReplica(Address address) {
        RedisNode promoted = address.nodes.get(1);
        promoted.command("REPLICAOF", "127.0.0.1", Unreachable.port());
        promoted.command("REPLICAOF", "NO", "ONE");
        FaultProxy view = address.nodes.links().to(0);
        Redlock member = address.join(view.address());
        assertThat(member.tryAcquire("free")).isPresent();

        view.moveTo(promoted);
        view.reset();

        await().until(() -> message(member).contains("addressLag is not set"));
        assertThat(wait(member)).isGreaterThan(Duration.ofSeconds(60));
    }

    private static String message(Redlock member) {
        return member.takeoverDelay().map(TakeoverDelay::message).orElse("");
    }

    /** While other members may still end the wait, only its message says how long it lasts otherwise. */
    private static Duration wait(Redlock member) {
        String message = await().until(() -> message(member), MILLIS.asPredicate());
        return Duration.ofMillis(Long.parseLong(
                MILLIS.matcher(message).results().findFirst().orElseThrow().group(1)));
    }

    /** A master, and two servers that may become its replicas. */
    private record Address(RedisNodes nodes, Members members) {

        RedisNode master() {
            return nodes.get(0);
        }

        void addReplica(int number) {
            nodes.get(number).command("REPLICAOF", master().host(), Integer.toString(master().port()));
            await().until(() -> master().ask(jedis -> jedis.info("replication"))
                            .lines()
                            .filter(line -> line.contains("state=online"))
                            .count()
                    == number);
        }

        Redlock join() {
            return join(master().address());
        }

        Redlock join(String address) {
            return Engines.connected(members.connect(Engines.at(address), RedlockOptions.builder()));
        }

        /** A member that is cut off looks like one that was killed on another machine. */
        void letMemberVanish() {
            FaultProxy link = nodes.links().to(0);
            Redlock member = join(link.address());
            await().until(() -> member.rollCallObstacle().isEmpty());
            link.cut();
        }
    }
}
