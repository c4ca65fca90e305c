// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seeded histories of two to ten members. {@code -Dtest.seed=2} picks others. */
@Tag("thorough")
final class ResignationHistoriesTest {

    private static final int HISTORIES = Boolean.getBoolean("redlock.long") ? 300 : 18;
    private static final long LONGEST_VACANCY = Duration.ofSeconds(6).toNanos();

    @Test
    void eachFailingMemberIsTriedOnceBeforeTheSoundOneLeads() {
        eachHistory(cluster -> {
            // With more members, the spell of the first would end before the last has had its turn.
            cluster.members
                    .subList(Math.min(7, cluster.members.size()), cluster.members.size())
                    .clear();
            cluster.members.forEach(member -> member.fails = true);
            cluster.anyMember().fails = false;

            cluster.pass(cluster.members.size() * (cluster.limit + 2 * SimulatedCluster.TICK));

            assertThat(cluster.hasSoundLeader()).isTrue();
            assertThat(cluster.movedTerms).hasSizeLessThan(cluster.members.size());
        });
    }

    @Test
    void ifAllFailTheMovesSlowDownToOneInSixteenLimits() {
        eachHistory(cluster -> {
            cluster.members.forEach(member -> member.fails = true);
            cluster.pass(1_000 * cluster.limit);
            assertThat(cluster.movedTerms).hasSizeLessThanOrEqualTo(1_000 / 16 + 4 * cluster.members.size());
            cluster.movedTerms.clear();

            cluster.pass(320 * cluster.limit);

            assertThat(cluster.movedTerms).hasSizeBetween(16, 20).allMatch(term -> term >= 16 * cluster.limit);
        });
    }

    @Test
    void afterAnyFaultsTheOnlySoundMemberEndsUpLeadingAndStays() {
        eachHistory(cluster -> {
            for (int fault = 0; fault < 20; fault++) {
                switch (cluster.chance.nextInt(4)) {
                    case 0 -> cluster.members.forEach(member -> member.fails = true);
                    case 1 -> cluster.restart(cluster.anyMember());
                    default -> cluster.anyMember().fails = cluster.chance.nextBoolean();
                }
                cluster.pass(cluster.chance.nextLong(40 * cluster.limit));
            }
            cluster.members.forEach(member -> member.fails = true);
            cluster.anyMember().fails = false;

            cluster.pass((128 + 32L * cluster.members.size()) * cluster.limit);

            assertThat(cluster.hasSoundLeader()).isTrue();
            assertThat(cluster.movedTerms).allMatch(term -> term >= cluster.limit);
            cluster.movedTerms.clear();
            cluster.pass(130 * cluster.limit);
            assertThat(cluster.movedTerms).isEmpty();
        });
    }

    private static void eachHistory(Consumer<SimulatedCluster> history) {
        long first = Long.getLong("test.seed", 1) * HISTORIES;
        for (long seed = first; seed < first + HISTORIES; seed++) {
            SimulatedCluster cluster = new SimulatedCluster(seed);
            try {
                history.accept(cluster);
                assertThat(cluster.longestVacancy).isBetween(1L, LONGEST_VACANCY);
            } catch (AssertionError failed) {
                throw new AssertionError(
                        "History " + seed + " of " + cluster.members.size() + " members: " + failed.getMessage(),
                        failed);
            }
        }
    }
}
