// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import static io.camelredlock.core.internal.takeover.TwoMembers.LONGEST_HOLD;
import static io.camelredlock.core.internal.takeover.TwoMembers.cut;
import static io.camelredlock.core.internal.takeover.TwoMembers.ms;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.model.ModelCluster.Member;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * The hashes of work expire after hours. That gives no second worker, and costs no wait unless a clock steps as far
 * (S-W6).
 */
class WorkWaitTest {

    private static final Duration NO_WAIT = ms(2);

    private final TwoMembers scene = new TwoMembers(3);

    @Test
    void aStepThatExpiresTheHashOfWorkMakesTheNextWorkerWait() {
        Lease first = work(scene.a, "1", NO_WAIT);
        cut(scene.a, true);
        scene.stepClocks(Duration.ofHours(3).toMillis());
        assertThat(first.isValid()).isTrue();

        assertThat(scene.timeToAcquire("a lock")).isLessThan(NO_WAIT);
        work(scene.b, "1", LONGEST_HOLD.plusSeconds(1));

        assertThat(first.isValid()).isFalse();
        scene.pass(5_000);
        assertThat(work(scene.b, "2", NO_WAIT).isValid()).isTrue();
    }

    @Test
    void neitherAPauseNorASmallerStepDelaysNewKeys() {
        scene.pause(7_000);
        assertThat(work(scene.b, "1", NO_WAIT).isValid()).isTrue();

        scene.stepClocks(Duration.ofMinutes(50).toMillis());
        assertThat(work(scene.b, "2", NO_WAIT).isValid()).isTrue();
    }

    @Test
    void theKeyOfACrashedWorkerIsFreeAfterOneTtl() {
        work(scene.a, "1", NO_WAIT);
        cut(scene.a, true);

        assertThat(work(scene.b, "1", ms(10_100)).isValid()).isTrue();
    }

    private Lease work(Member member, String key, Duration within) {
        LeaseRequest request =
                member.redlock().marks("orders", Duration.ofDays(7)).request(key);
        return scene.cluster
                .await(member.redlock().acquireAsync(request.timeout(Duration.ofMinutes(1))), within)
                .orElseThrow();
    }
}
