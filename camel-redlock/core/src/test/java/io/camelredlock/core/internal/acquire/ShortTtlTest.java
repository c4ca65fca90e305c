// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks work with the shortest legal ttls. */
class ShortTtlTest {

    private final ModelCluster cluster = new ModelCluster(3);

    private Member member(long ttlMillis) {
        Member member = cluster.member("m", RedlockOptions.builder().ttl(Duration.ofMillis(ttlMillis)));
        member.links().forEach(link -> link.delay(Duration.ofMillis(1)));
        cluster.pass(Duration.ofSeconds(1));
        return member;
    }

    @ParameterizedTest
    @ValueSource(longs = {100, 200, 500})
    void theFirstAttemptAcquiresAFreeLock(long ttlMillis) {
        Member member = member(ttlMillis);

        for (int attempt = 0; attempt < 100; attempt++) {
            Lease lease = cluster.tryAcquire(member, "orders").orElseThrow();
            assertThat(lease.isValid()).isTrue();
            cluster.await(lease.releaseAsync());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {100, 200, 500})
    void aLeaseIsKeptForAsLongAsWanted(long ttlMillis) {
        Member member = member(ttlMillis);
        LeaseRequest kept = member.redlock().request("orders").autoExtend(true);

        Lease lease = cluster.await(member.redlock().acquireAsync(kept)).orElseThrow();
        cluster.pass(Duration.ofSeconds(10));

        assertThat(lease.isValid()).isTrue();
    }
}
