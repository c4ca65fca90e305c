// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.fitness;

import static io.camelredlock.component.internal.cluster.balance.BalancerCommand.COMPETE;
import static io.camelredlock.component.internal.cluster.balance.BalancerCommand.HAND_OVER;
import static io.camelredlock.component.internal.cluster.balance.BalancerCommand.OBSERVE;
import static io.camelredlock.component.internal.cluster.balance.BalancerCommand.REST;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.internal.cluster.balance.BalancerCommand;
import io.camelredlock.component.internal.cluster.fitness.ResignationRule.Situation;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResignationRuleTest {

    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final long LIMIT = 30 * SECOND;
    private static final Situation FOLLOWS = new Situation(0, false, Optional.of("b"), true, true);
    private static final Situation VACANT = new Situation(0, false, Optional.empty(), true, true);

    private ResignationRule rule = new ResignationRule(LIMIT, new Random(1), 0);
    private long now;
    private long term;

    @Test
    void besideASoundMemberEachTryCostsOneLimitAndTheSpellDoubles() {
        for (long spell : List.of(8L, 16L, 32L, 64L, 128L, 128L)) {
            assertThat(limitsUntilItHandsOver()).isOne();
            assertThat(rule.declines(false, now)).isTrue();
            assertThat(timeUntilItCompetes(FOLLOWS)).isEqualTo(spell * LIMIT);
            assertThat(rule.decide(REST, FOLLOWS, now)).isEqualTo(REST);
        }
    }

    @Test
    void aLastResortStepsInAndWaitsEverLonger() {
        for (long patience : List.of(1L, 2L, 4L, 8L, 16L, 16L)) {
            assertThat(limitsUntilItHandsOver()).isEqualTo(patience);
            assertThat(timeUntilItCompetes(VACANT)).isEqualTo(5 * SECOND);
        }
    }

    @Test
    void aLastingLeaderEndsTheBeliefThatAllFail() {
        limitsUntilItHandsOver();
        timeUntilItCompetes(VACANT);
        rule.decide(COMPETE, FOLLOWS, now);
        now += 20 * LIMIT;
        rule.decide(COMPETE, FOLLOWS, now);

        assertThat(limitsUntilItHandsOver()).isOne();
    }

    @Test
    void theWaitAfterAnotherLeaderOrAnOutageIsDrawnAtRandom() {
        rule.setHungWork(true);
        Set<Long> waits = new HashSet<>();
        for (int draw = 0; draw < 100; draw++) {
            rule.decide(COMPETE, draw % 2 == 0 ? FOLLOWS : new Situation(0, false, Optional.empty(), false, true), now);
            waits.add(timeUntilItCompetes(VACANT));
        }

        assertThat(waits).hasSizeGreaterThan(4).allMatch(wait -> wait >= 3 * SECOND && wait <= 9 * SECOND / 2);
    }

    @ParameterizedTest
    @CsvSource({"7, 2", "8, 1"})
    void leadingWellForEightLimitsForgives(long well, long patience) {
        limitsUntilItHandsOver();
        rule.decide(COMPETE, leads(++term), now);
        now += well * LIMIT;
        rule.routesWork(term, now);

        assertThat(limitsOfFailureInThisTerm()).isEqualTo(patience);
    }

    @Test
    void aForgivenMemberCompetesAtOnce() {
        limitsUntilItHandsOver();
        rule.setHungWork(true);
        rule.leaseExpiresBy(now + 10 * SECOND);

        rule.forgive(now);

        assertThat(timeUntilItCompetes(FOLLOWS)).isZero();
        assertThat(limitsUntilItHandsOver()).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "30, true, true, HAND_OVER",
        "0, true, true, COMPETE",
        "30, false, true, COMPETE",
        "30, true, false, COMPETE",
        "9223372036, true, true, COMPETE"
    })
    void aMoveNeedsTheOptionRedisAndAnotherMember(
            long seconds, boolean hasQuorum, boolean mayMove, BalancerCommand expected) {
        rule = new ResignationRule(seconds * SECOND, new Random(1), now);
        rule.decide(COMPETE, leads(1), now);
        rule.routeFails(1, LIMIT, now);

        assertThat(rule.decide(COMPETE, new Situation(1, false, Optional.empty(), hasQuorum, mayMove), now))
                .isEqualTo(expected);
    }

    @Test
    void aFailureOfAnEarlierTermDoesNotCount() {
        rule.decide(COMPETE, leads(2), now);
        rule.routeFails(1, LIMIT, now);

        assertThat(rule.decide(COMPETE, leads(2), now)).isEqualTo(COMPETE);
    }

    @Test
    void theVacancyAfterAnAbandonedTermBeginsWhenItsLeaseEnds() {
        rule.decide(COMPETE, leads(1), now);
        rule.leaseExpiresBy(now + 10 * SECOND);

        assertThat(timeUntilItCompetes(VACANT)).isEqualTo(12 * SECOND);
    }

    private static Situation leads(long inTerm) {
        return new Situation(inTerm, false, Optional.empty(), true, true);
    }

    private long limitsUntilItHandsOver() {
        rule.decide(COMPETE, leads(++term), now);
        return limitsOfFailureInThisTerm();
    }

    private long limitsOfFailureInThisTerm() {
        long began = now;
        while (rule.decide(COMPETE, leads(term), now) != HAND_OVER && now - began < 1_000 * LIMIT) {
            now += SECOND;
            rule.routeFails(term, now - began, now);
        }
        rule.handedOver(now);
        return (now - began) / LIMIT;
    }

    private long timeUntilItCompetes(Situation situation) {
        long began = now;
        while (rule.decide(COMPETE, situation, now) == OBSERVE && now - began < 1_000 * LIMIT) {
            now += SECOND / 4;
        }
        return now - began;
    }
}
