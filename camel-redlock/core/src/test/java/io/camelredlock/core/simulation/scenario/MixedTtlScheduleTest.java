// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.simulation.MutedLog;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Directed schedules for members with the shortest and the longest of the mixed ttls (S-N5). */
@ExtendWith(MutedLog.class)
class MixedTtlScheduleTest {

    private final ModelCluster cluster = new ModelCluster(1);
    private final ModelServer server = cluster.servers().get(0);
    private final Redlock shorter = member(RedlockOptions.SHORTEST_MIXED_TTL);
    private final Redlock longer = member(RedlockOptions.LONGEST_MIXED_TTL);

    private Redlock member(Duration ttl) {
        server.longest(RedlockOptions.LONGEST_MIXED_TTL);
        ModelCluster.Member member =
                cluster.member("ttl-" + ttl, RedlockOptions.builder().ttl(ttl));
        member.link(0).sendAs(member.redlock().options());
        return member.redlock();
    }

    private Lease acquire(Redlock member) {
        return cluster.await(member.acquireAsync(member.request("lock").autoExtend(false)), Duration.ofSeconds(30))
                .orElseThrow();
    }

    @Test
    void shortMemberOutwaitsALongLease() {
        Lease first = acquire(longer);
        server.forget();

        acquire(shorter);

        assertThat(first.isValid()).isFalse();
    }

    @Test
    void shortLeaseSurvivesAToleratedClockStep() {
        cluster.pass(Duration.ofSeconds(6));
        Lease first = acquire(shorter);
        cluster.pass(Duration.ofMillis(4_910));
        server.stepClock(Duration.ofMillis(95));

        long startNanos = cluster.time().nanos();
        acquire(longer);

        assertThat(first.isValid()).isFalse();
        assertThat(Duration.ofNanos(cluster.time().nanos() - startNanos))
                .as("the wait after the step")
                .isLessThan(Duration.ofSeconds(1));
    }
}
