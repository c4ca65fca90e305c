// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.internal.cluster.balance.BalancerCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Members with a {@link ResignationRule} each, and one namespace, on a virtual clock that overflows on the way. */
final class SimulatedCluster {

    static final long TICK = Duration.ofMillis(250).toNanos();

    /** One member. It decides once in a tick, and sees the leader of the tick before. */
    final class Member {
        final String id;
        final ResignationRule rule;
        boolean fails;

        Member(String id) {
            this.id = id;
            this.rule = new ResignationRule(limit, chance, now);
        }
    }

    final long limit;
    final Random chance;
    final List<Member> members = new ArrayList<>();

    /** The lengths of the terms that the rule has ended. */
    final List<Long> movedTerms = new ArrayList<>();

    long longestVacancy;
    private long now = Long.MAX_VALUE - Duration.ofMinutes(1).toNanos();
    private @Nullable Member leader;
    private long term;
    private long changedAt = now;
    private long wellAt = now;

    SimulatedCluster(long seed) {
        chance = new Random(new SplittableRandom(seed).nextLong());
        limit = Duration.ofSeconds(chance.nextInt(2, 5)).toNanos();
        IntStream.range(0, 2 + (int) (seed % 9)).forEach(number -> members.add(new Member("m" + number)));
    }

    boolean hasSoundLeader() {
        return leader != null && !leader.fails;
    }

    Member anyMember() {
        return members.get(chance.nextInt(members.size()));
    }

    void restart(Member member) {
        members.set(members.indexOf(member), new Member(member.id));
        if (member.equals(leader)) {
            vacate();
        }
    }

    void pass(long nanos) {
        for (long passed = 0; passed < nanos; passed += TICK) {
            now += TICK;
            Optional<Member> seen = Optional.ofNullable(leader);
            if (leader == null) {
                longestVacancy = Math.max(longestVacancy, now - changedAt);
                Collections.shuffle(members, chance);
            }
            members.forEach(member ->
                    step(member, seen.filter(other -> !other.equals(member)).map(other -> other.id)));
        }
    }

    private void step(Member member, Optional<String> seen) {
        boolean leads = member.equals(leader);
        if (leads && member.fails) {
            member.rule.routeFails(term, now - wellAt, now);
        } else if (leads) {
            wellAt = now;
            member.rule.routesWork(term, now);
        }
        BalancerCommand command = member.rule.decide(
                BalancerCommand.COMPETE, new ResignationRule.Situation(leads ? term : 0, false, seen, true, true), now);
        if (command == BalancerCommand.HAND_OVER) {
            assertThat(leads && member.fails).as("only a failing leader moves").isTrue();
            member.rule.handedOver(now);
            movedTerms.add(now - changedAt);
            vacate();
        } else if (command == BalancerCommand.COMPETE && leader == null) {
            leader = member;
            term++;
            changedAt = now;
            wellAt = now;
        }
    }

    private void vacate() {
        leader = null;
        changedAt = now;
    }
}
