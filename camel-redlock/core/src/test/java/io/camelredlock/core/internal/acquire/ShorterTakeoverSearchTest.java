// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * A minority of nodes that has lost its data costs no takeover wait, whoever has the other nodes for a moment (S-A7).
 */
class ShorterTakeoverSearchTest {

    private static final Resource ORDERS = Resource.lock("orders");
    private static final Token RIVAL = new Token("0".repeat(32));
    private static final Duration SOON = Duration.ofSeconds(1);

    private ModelCluster cluster = new ModelCluster(3);

    /** A member with default options that has seen the first nodes restart empty. */
    private Member afterRestartOf(int nodes) {
        Member member = cluster.member("member", RedlockOptions.builder());
        cluster.pass(Duration.ofSeconds(30));
        cluster.servers().subList(0, nodes).forEach(ModelServer::forget);
        cluster.pass(Duration.ofSeconds(6));
        return member;
    }

    private void rival(Verb verb, int node) {
        List<Long> fences = verb == Verb.ACQUIRE ? List.of(1L) : List.of();
        cluster.servers()
                .get(node)
                .execute(new Command(verb, List.of(ORDERS), List.of(RIVAL), 10_000, fences, "rival"));
    }

    private static CompletableFuture<Optional<Lease>> contend(Member member, Duration timeout) {
        return member.redlock().acquireAsync(member.redlock().request("orders").timeout(timeout));
    }

    @Test
    void aSingleAttemptGetsTheLockOnceTheRivalHasGivenUp() {
        Member member = afterRestartOf(1);
        rival(Verb.ACQUIRE, 2);
        CompletableFuture<Optional<Lease>> attempt = contend(member, Duration.ZERO);
        cluster.pass(Duration.ofMillis(20));

        rival(Verb.UNDO, 2);

        assertThat(cluster.await(attempt, SOON)).isPresent();
    }

    @Test
    void aCallerThatGivesUpLearnsOfTheWaitAndNotOfAHolder() {
        Member member = afterRestartOf(1);
        rival(Verb.ACQUIRE, 2);

        CompletableFuture<Optional<Lease>> attempt = contend(member, Duration.ZERO);
        cluster.pass(SOON);

        assertThat(cluster.awaitFailure(attempt)).isInstanceOf(TakeoverPendingException.class);
    }

    @Test
    void theKeyOfADeadRivalCostsOnlyItsTtl() {
        Member member = afterRestartOf(1);
        rival(Verb.ACQUIRE, 2);

        assertThat(cluster.await(contend(member, Duration.ofSeconds(30)), Duration.ofSeconds(11)))
                .isPresent();
    }

    @Test
    void theRoundAwaitsTheLastCleanNode() {
        cluster = new ModelCluster(5);
        Member member = afterRestartOf(2);
        rival(Verb.ACQUIRE, 3);
        member.link(2).delay(Duration.ofMillis(1));
        member.link(4).delay(Duration.ofMillis(2));
        CompletableFuture<Optional<Lease>> attempt = contend(member, Duration.ZERO);
        cluster.pass(Duration.ofMillis(20));

        rival(Verb.UNDO, 3);

        assertThat(cluster.await(attempt, SOON)).isPresent();
    }

    @Test
    void theWaitEndsWhenACleanNodeIsBack() {
        Member member = afterRestartOf(1);
        member.link(2).down(true);
        CompletableFuture<Optional<Lease>> attempt = contend(member, Duration.ofSeconds(30));
        cluster.pass(Duration.ofSeconds(2));
        assertThat(attempt).isNotDone();

        member.link(2).down(false);

        assertThat(cluster.await(attempt, SOON)).isPresent();
    }

    @Test
    void aWaitThatNoOtherNodeCanShortenTakesOneAttempt() {
        Member member = afterRestartOf(3);
        rival(Verb.ACQUIRE, 2);

        assertThat(cluster.await(contend(member, Duration.ofSeconds(30)), Duration.ofSeconds(21)))
                .isPresent();
        assertThat(cluster.servers().get(0).count(Verb.ACQUIRE)).isOne();
        assertThat(cluster.servers().get(2).count(Verb.INSPECT)).isZero();
    }
}
