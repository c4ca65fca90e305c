// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import static io.camelredlock.component.internal.cluster.balance.SimulatedGroup.TTL;
import static io.camelredlock.core.harness.Samples.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.internal.cluster.balance.SimulatedGroup.Member;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Properties of the rule, on seeded random groups. The first seed has the largest group: 50 members, 1,000 namespaces.
 */
final class MovePlannerTest {

    static IntStream seeds() {
        return LONG ? IntStream.range(0, 300) : IntStream.of(0, 1, 2, 65, 262);
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("seeds")
    void settlesOnTheSharesAfterJoinsAndDeaths(int seed) {
        Random random = new Random(31L * seed);
        int namespaces = seed == 0 ? 1_000 : sizeUpTo(1_000, random);
        int most = seed == 0 ? 50 : sizeUpTo(50, random);
        SimulatedGroup group = new SimulatedGroup(namespaces, random);
        IntStream.range(0, most).forEach(number -> group.join(random.nextInt(4)));
        for (int event = 0; event < 12; event++) {
            IntStream.range(0, random.nextInt(TTL / 2)).forEach(tick -> group.tick());
            List<Member> living = group.acting();
            if (living.size() > 1 && (living.size() == most || random.nextBoolean())) {
                group.kill(living.get(random.nextInt(living.size())));
            } else {
                group.join(random.nextInt(4));
            }
        }

        assertThat(group.settle()).as("ticks, of which a ttl has %d", TTL).isLessThanOrEqualTo(5 * TTL);
        assertEachHasItsShare(group, namespaces);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aJoinMovesOnlyTheNewMembersShareAndADeathMovesNothingElse(int seed) {
        Random random = new Random(37L * seed);
        int namespaces = sizeUpTo(200, random);
        SimulatedGroup group = settled(namespaces, sizeUpTo(12, random), random);
        int before = group.moves();

        Member joined = group.join(1);
        group.settle();

        assertEachHasItsShare(group, namespaces);
        int leastShare = namespaces / group.acting().size();
        assertThat(group.moves() - before).isEqualTo(joined.leads.cardinality()).isEqualTo(leastShare);

        group.kill(group.acting().get(0));
        group.settle();

        assertEachHasItsShare(group, namespaces);
        assertThat(group.moves() - before).isEqualTo(leastShare);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void movesCeaseBesideMembersThatTakeNothingOrDecline(int seed) {
        Random random = new Random(41L * seed);
        int namespaces = sizeUpTo(200, random);
        SimulatedGroup group = settled(namespaces, sizeUpTo(12, random), random);

        group.join(1).acts = false;
        Member choosy = group.join(1);
        random.ints(namespaces, 0, namespaces).forEach(choosy.declines::set);

        assertThat(group.settle()).isLessThan(50 * TTL);
        assertThat(group.leaderless()).isZero();
    }

    @Test
    void eachOfNineMembersLeadsOneOrTwoOfTenNamespaces() {
        SimulatedGroup group = settled(10, 9, new Random(0));

        assertThat(group.acting())
                .extracting(member -> member.leads.cardinality())
                .containsExactlyInAnyOrder(2, 1, 1, 1, 1, 1, 1, 1, 1);
    }

    @Test
    void aMemberMovesAFewAtATimeAndTheIdleOnesFirst() {
        GroupSnapshot situation = situation(peer("a", 100), peer("b", 0));
        IntFunction<MoveReadiness> readiness =
                at -> at < 20 ? MoveReadiness.NOT_YET : at < 90 ? MoveReadiness.BUSY : MoveReadiness.IDLE;
        MovePlanner planner = new MovePlanner(Duration.ofNanos(TTL));
        planner.next(situation, readiness, 0);

        MovePlanner.Step step = planner.next(situation, readiness, TTL);

        assertThat(step.surplus()).isEqualTo(50);
        assertThat(step.giveUp()).hasToString("{20, 21, 22, 23, 24, 25, 90, 91, 92, 93, 94, 95, 96, 97, 98, 99}");
    }

    /** The balancer reads what it leads before what it drains, so a move that advances in between shows up in both. */
    @Test
    void movesGoOnIfTheyAdvanceWhileTheBalancerReads() {
        GroupSnapshot before = situation(peer("a", 100), peer("b", 0));
        MovePlanner planner = new MovePlanner(Duration.ofNanos(TTL));
        planner.next(before, at -> MoveReadiness.IDLE, 0);
        BitSet begun = planner.next(before, at -> MoveReadiness.IDLE, TTL).giveUp();
        GroupSnapshot during =
                new GroupSnapshot(100, before.self(), before.others(), Map.of(), begun.get(0, 4), new BitSet());

        MovePlanner.Step step =
                planner.next(during, at -> begun.get(at) ? MoveReadiness.MOVING : MoveReadiness.IDLE, TTL);

        assertThat(step.giveUp().stream()).hasSize(16).allMatch(begun::get);
    }

    @Test
    void atFirstOnlyTheTakerWatchesANamespaceWithoutALeader() {
        GroupSnapshot ofBystander = situation(peer("a", 99), peer("b", 0));
        MovePlanner bystander = new MovePlanner(Duration.ofNanos(TTL));
        MovePlanner taker = new MovePlanner(Duration.ofNanos(TTL));

        assertThat(taker.next(situation(peer("b", 0), peer("a", 99)), at -> MoveReadiness.IDLE, 0)
                        .compete())
                .hasToString("{99}");
        assertThat(bystander.next(ofBystander, at -> MoveReadiness.IDLE, 0).watch())
                .hasToString("{}");
        assertThat(bystander
                        .next(ofBystander, at -> MoveReadiness.IDLE, TTL / 4)
                        .watch())
                .hasToString("{99}");
    }

    private static GroupSnapshot situation(PeerReport self, PeerReport other) {
        return new GroupSnapshot(100, self, List.of(other), Map.of(), new BitSet(), new BitSet());
    }

    private static PeerReport peer(String id, int leads) {
        BitSet first = new BitSet();
        first.set(0, leads);
        return new PeerReport(id, 1, first, new BitSet());
    }

    private static SimulatedGroup settled(int namespaces, int members, Random random) {
        SimulatedGroup group = new SimulatedGroup(namespaces, random);
        IntStream.range(0, members).forEach(number -> group.join(1));
        group.settle();
        return group;
    }

    /** Small sizes are as likely as large ones, because rounding matters most there. */
    private static int sizeUpTo(int most, Random random) {
        return (int) Math.round(Math.pow(most, random.nextDouble()));
    }

    private static void assertEachHasItsShare(SimulatedGroup group, int namespaces) {
        assertThat(group.leaderless()).isZero();
        int total = group.acting().stream().mapToInt(member -> member.weight).sum();
        for (Member member : group.acting()) {
            double exact = total == 0
                    ? (double) namespaces / group.acting().size()
                    : (double) namespaces * member.weight / total;
            assertThat(member.leads.cardinality()).isBetween((int) Math.floor(exact), (int) Math.ceil(exact));
        }
    }
}
