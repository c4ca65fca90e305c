// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.spi.Incarnation;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The votes of nodes that lost their data or restored an old snapshot (S-H). */
class LeaseKeysOnNodesTest {

    private static final Duration TTL = Duration.ofSeconds(3);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Member a = cluster.member("a");

    private Lease held() {
        LeaseRequest request = a.redlock().request("orders").autoExtend(true);
        Lease lease = cluster.await(a.redlock().acquireAsync(request)).orElseThrow();
        cluster.pass(Duration.ofMillis(100)); // all three are full
        return lease;
    }

    /** Empties one node, and disconnects another as soon as the first is healed. */
    private ModelServer forgetsOneAndLosesAnother() {
        ModelServer healed = cluster.servers().get(1);
        healed.whenExecuted(() -> a.link(0).down(healed.heals() > 0));
        healed.forget();
        return healed;
    }

    @Test
    void aNodeThatCameBackWithOldKeysIsHealed() {
        Lease lease = held();
        ModelServer rewound = cluster.servers().get(2);
        rewound.save();
        rewound.rewind();

        cluster.pass(TTL.dividedBy(3));

        assertThat(rewound.count(Verb.HEAL)).as("though the keys were there").isOne();
        assertThat(lease.isValid()).isTrue();
    }

    @Test
    void aHealedNodeCountsOnlyAfterALaterRound() {
        Lease lease = held();
        ModelServer healed = forgetsOneAndLosesAnother();

        cluster.pass(TTL.plus(TTL.dividedBy(2)));

        assertThat(healed.heals()).isPositive();
        assertThat(lease.isValid())
                .as("held by one full node and one that was healed")
                .isFalse();
    }

    @Test
    void anOutdatedHealDoesNotCount() {
        LeaseKeysOnNodes copies = new LeaseKeysOnNodes(1);
        Token outdated = new Token("a");
        Token present = new Token("b");
        copies.issued(0, outdated);
        copies.undone(0);
        copies.issued(0, present);

        copies.joined(0, outdated, Incarnation.UNKNOWN, false);
        assertThat(copies.isPresent(0)).as("under the keys that are removed").isFalse();

        copies.joined(0, present, Incarnation.UNKNOWN, false);
        assertThat(copies.isPresent(0)).isTrue();
    }

    @Test
    void aFailedExtensionNamesProvisionalNodes() {
        Lease lease = held();
        ModelServer healed = forgetsOneAndLosesAnother();
        cluster.pass(TTL.dividedBy(2));
        assertThat(healed.heals()).isPositive();

        CompletableFuture<Duration> extended = lease.extendAsync(TTL).toCompletableFuture();
        cluster.pass(TTL.dividedBy(4));

        assertThatThrownBy(extended::join)
                .hasCauseInstanceOf(QuorumUnreachableException.class)
                .hasMessageContainingAll("node-2 agreed", "node-2 got the keys again just now");
    }
}
