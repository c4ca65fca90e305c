// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.internal.config.Quorum;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.spi.Answer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How notifications move a waiter's next attempt. */
class RetryPlanTest {

    private static final long SECOND = 1_000_000_000;
    private static final Answer.Present WINNER = new Answer.Present("winner", 5_000);

    private final RetryPlan plan = subscribedPlan();

    private static RetryPlan subscribedPlan() {
        RetryPlan plan = new RetryPlan(ModelNodeGroup.of(new ModelCluster(3)), false, false);
        IntStream.range(0, 3).forEach(plan::afterWatching);
        plan.attemptStarted();
        return plan;
    }

    @Test
    void aSingleWaiterTriesAsSoonAsAQuorumIsFree() {
        assertThat(plan.afterRelease(0, 1)).isPositive();
        assertThat(plan.afterRelease(1, 1)).isZero();
    }

    @Test
    void aLoserSkipsItsTurnUntilTheNextRelease() {
        plan.afterRelease(0, 100);
        assertThat(plan.afterRelease(1, 100)).isBetween(1L, SECOND);
        assertThat(plan.afterTaken(0, WINNER)).isEqualTo(RetryPlan.UNCHANGED);
        assertThat(plan.afterTaken(1, WINNER)).isBetween(5 * SECOND, 6 * SECOND);
        assertThat(plan.afterRelease(2, 100)).as("old news from a slow node").isEqualTo(RetryPlan.UNCHANGED);
        assertThat(plan.afterRelease(0, 99)).isBetween(1L, SECOND);
    }

    @Test
    void theReleasesOfContendersDoNotEndThePauseAfterASplitVote() {
        Votes split = Votes.none(3)
                .with(0, Votes.vote("node-1", Answer.granted(List.of())))
                .with(1, Votes.vote("node-2", Answer.held(WINNER)));
        plan.afterRelease(0, 1);
        plan.afterRelease(1, 1);
        assertThat(plan.afterAttempt(new AttemptResult(null, split, Quorum.of(3), 0, null)))
                .isPositive();

        plan.attemptStarted();
        plan.afterAttempt(new AttemptResult(null, split, Quorum.of(3), 0, null));
        plan.afterRelease(0, 1);
        assertThat(plan.afterRelease(1, 1)).isEqualTo(RetryPlan.UNCHANGED);

        plan.afterTaken(0, WINNER);
        plan.afterTaken(1, WINNER);
        plan.afterRelease(0, 1);
        assertThat(plan.afterRelease(1, 1)).as("the release of a real holder").isZero();
    }

    @Test
    void aSplitVoteCancelsNoTurn() {
        plan.afterTaken(0, WINNER);
        assertThat(plan.afterTaken(1, new Answer.Present("rival", 5_000))).isEqualTo(RetryPlan.UNCHANGED);
    }
}
