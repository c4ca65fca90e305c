// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.camelredlock.core.integration.Pause;
import io.camelredlock.core.model.BlockingCall;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.services.Pauses;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members that follow the pauses on three nodes, in virtual time. */
final class PausesTest {

    private static final Duration TTL = Duration.ofSeconds(3);
    private static final Duration MOMENT = Duration.ofMillis(100);
    private static final Resource LEADER = Resource.leadership("orders");

    private ModelCluster cluster = new ModelCluster(3);

    private Pauses follow(Member member) {
        member.redlock().pauses().start(() -> {});
        cluster.pass(MOMENT);
        return member.redlock().pauses();
    }

    private CompletableFuture<Pause> pause(Pauses pauses) {
        return BlockingCall.begin(cluster.time(), () -> pauses.pause("orders", "maintenance", "ann", null));
    }

    private CompletableFuture<Boolean> resume(Pauses pauses) {
        return BlockingCall.begin(cluster.time(), () -> pauses.resume("orders"));
    }

    private long commands() {
        return cluster.servers().get(0).count(Verb.PAUSES);
    }

    @Test
    void anEngineThatDoesNotFollowThePausesHasNoCommandAndNoTimerForThem() {
        Pauses pauses = cluster.member("a").redlock().pauses();

        cluster.await(pauses.refresh(TTL));
        cluster.pass(TTL);

        assertThat(cluster.awaitFailure(pause(pauses))).isInstanceOf(IllegalStateException.class);
        assertThat(pauses.isStale()).isFalse();
        assertThat(commands()).isZero();
        assertThat(cluster.time().timers()).as("the routine check of each node").isEqualTo(3);
    }

    @Test
    void badArgumentsAreRefusedByNameBeforeAnyCommand() {
        Pauses pauses = cluster.member("a").redlock().pauses();

        for (String name : List.of(" ", "ä".repeat(513), "\ud800")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> pauses.pause(name, "why", "ann", null))
                    .withMessageStartingWith("name");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> pauses.resume(name))
                    .withMessageStartingWith("name");
        }
        for (String reason : List.of("", " ", "x".repeat(201))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> pauses.pause("a", reason, "ann", null))
                    .withMessageStartingWith("reason");
        }
        for (Duration time : List.of(
                Duration.ofMillis(999), TTL.negated(), Duration.ofDays(366).plusMillis(1))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> pauses.pause("a", "why", "ann", time))
                    .withMessageStartingWith("duration");
        }
        Pauses.check("ä".repeat(512), "😀".repeat(200), Duration.ofDays(366));
    }

    @Test
    void aMemberReadsThreeTimesPerTtlUntilItCloses() {
        Member member = cluster.member("a");
        follow(member);
        long before = commands();

        cluster.pass(TTL);
        cluster.await(member.redlock().end());
        cluster.pass(TTL);

        assertThat(commands() - before).isEqualTo(3);
    }

    @Test
    void callsDuringOneReadShareTheNext() {
        Pauses pauses = follow(cluster.member("a"));
        long before = commands();

        Stream.generate(() -> pauses.refresh(Duration.ZERO)).limit(50).toList().forEach(cluster::await);
        cluster.pass(MOMENT);

        assertThat(commands() - before).isEqualTo(2);
    }

    @Test
    void anOrderThatLosesToASimultaneousOneFails() {
        Pauses ahead = follow(cluster.member("ahead", Duration.ofSeconds(1)));
        Pauses behind = follow(cluster.member("behind"));

        CompletableFuture<Pause> won = pause(ahead);
        CompletableFuture<Boolean> lost = resume(behind);

        assertThat(cluster.awaitFailure(lost))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("simultaneous");
        assertThat(behind.all()).containsExactly(cluster.await(won));
        assertThat(List.of(resume(ahead), resume(behind))).as("two resumptions").allMatch(cluster::await);
    }

    @Test
    void aMemberWithoutAQuorumKeepsItsPausesAndWarnsOnceAfterOneTtl() {
        Member member = cluster.member("a");
        Pauses pauses = follow(member);
        cluster.await(pause(pauses));
        try (CapturedLog log = new CapturedLog()) {
            member.link(0).down(true);
            member.link(1).down(true);
            assertThat(cluster.awaitFailure(resume(pauses))).isInstanceOf(QuorumUnreachableException.class);
            assertThat(cluster.awaitFailure(member.redlock().membership().read()))
                    .isInstanceOf(QuorumUnreachableException.class);
            cluster.pass(TTL.dividedBy(2));
            assertThat(pauses.isStale()).isFalse();
            assertThat(log.lines()).noneMatch(line -> line.contains("paused"));

            cluster.pass(TTL.multipliedBy(2));

            assertThat(pauses.isStale()).isTrue();
            assertThat(pauses.of("orders")).isPresent();
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("paused"))
                    .singleElement()
                    .asString()
                    .contains("node-1");
        }
        member.link(1).down(false);
        cluster.pass(MOMENT);
        assertThat(pauses.isStale()).isFalse();
    }

    @Test
    void aFreshReadFindsAMemberThatOnlyTheSlowestNodeLists() {
        Member listed = cluster.member("listed");
        listed.link(0).down(true);
        listed.link(1).down(true);
        listed.redlock().membership().join();
        Member reader = cluster.member("reader");
        reader.link(2).delay(Duration.ofMillis(10));
        cluster.pass(MOMENT);

        assertThat(cluster.await(reader.redlock().membership().read()))
                .containsExactly(listed.redlock().options().memberId());
    }

    @Test
    void aHolderIsInDoubtOnlyDuringTheWaitAfterALossOfData() {
        Pauses pauses = follow(cluster.member("a"));
        cluster.await(pause(pauses));
        assertThat(pauses.mayHaveForgottenHolder(LEADER)).isFalse();
        cluster.pass(TTL.multipliedBy(2));

        cluster.servers().forEach(ModelServer::flush);
        cluster.pass(TTL.dividedBy(2));
        assertThat(pauses.mayHaveForgottenHolder(LEADER)).isTrue();

        cluster.pass(TTL.multipliedBy(2));
        assertThat(pauses.mayHaveForgottenHolder(LEADER)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"CLASSIC,''", "STRICT,''", "MARKER,''", "GUARDED,it hides INFO"})
    void whereALossGoesUnnoticedAHolderIsInDoubtForOneTtl(Takeover mode, String unchecked) {
        cluster = new ModelCluster(1, mode);
        cluster.servers().get(0).neverClean(unchecked);
        Pauses pauses = follow(cluster.member("a"));
        cluster.await(pause(pauses));

        cluster.pass(TTL.minus(MOMENT));
        assertThat(pauses.mayHaveForgottenHolder(LEADER)).isTrue();

        cluster.pass(TTL.dividedBy(2));
        assertThat(pauses.mayHaveForgottenHolder(LEADER)).isFalse();
    }
}
