// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.Lease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.services.Marks;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MarksTest {

    private static final Duration RETENTION = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Resource MARK = new Resource(Resource.Space.MARK, "orders:1");

    private final ModelCluster cluster = new ModelCluster(3);
    private final Member member = cluster.member("a");
    private final Marks marks = member.redlock().marks("orders", RETENTION);

    @Test
    void aNumberOnlyRises() {
        assertThat(cluster.await(marks.readAsync("1"))).isEmpty();
        cluster.await(marks.writeAsync("1", 7));
        cluster.await(marks.writeAsync("1", 3));

        assertThat(cluster.await(marks.readAsync("1"))).hasValue(7);
    }

    @Test
    void aLateAnswerRestoresAMarkThatTheQuorumHadLost() {
        cluster.await(marks.writeAsync("1", 7));
        cluster.servers().get(0).flush();
        cluster.servers().get(1).flush();
        member.link(2).freeze();

        assertThat(cluster.await(marks.readAsync("1"))).isEmpty();
        cluster.pass(member.redlock().options().nodeTimeout().multipliedBy(2));
        member.link(2).thaw();
        cluster.pass(Duration.ofMillis(10));

        assertThat(cluster.servers())
                .allSatisfy(server -> assertThat(server.markOf(MARK)).hasValue(7));
    }

    @Test
    void failedRoundsLeaveNothingInTheQueueOfABusyNode() {
        List<Call> backlog = new ArrayList<>();
        member.links().forEach(link -> link.queueIn(backlog));

        cluster.awaitFailure(marks.readAsync("1"));
        cluster.awaitFailure(marks.writeAsync("1", 7));

        assertThat(backlog).isNotEmpty().noneMatch(Call::begin);
    }

    @Test
    void aReadCostsOneCommandIfTheNodesAgree() {
        cluster.await(marks.readAsync("1"));
        cluster.await(marks.writeAsync("1", 0));
        cluster.await(marks.readAsync("1"));
        cluster.pass(Duration.ofSeconds(1));

        assertThat(cluster.servers())
                .extracting(server -> server.count(Verb.MARK))
                .containsOnly(3L);
    }

    @Test
    void aMarkLastsWhileItIsReadAndThenForItsRetention() {
        cluster.await(marks.writeAsync("1", 0));
        for (int reads = 0; reads < 3; reads++) {
            cluster.pass(RETENTION.multipliedBy(2).dividedBy(3));
            assertThat(cluster.await(marks.readAsync("1"))).isPresent();
        }
        cluster.pass(RETENTION.plusSeconds(1));

        assertThat(cluster.await(marks.readAsync("1"))).isEmpty();
    }

    @Test
    void withoutAQuorumAReadFailsAndNamesTheNodes() {
        cutMajority(true);

        assertThat(cluster.awaitFailure(marks.readAsync("1")))
                .isInstanceOf(QuorumUnreachableException.class)
                .hasMessageContainingAll("reading mark of 'orders:1'", "node-1: not connected");
    }

    @Test
    void aWriteOutlastsAnOutageThatIsShorterThanItsTimeout() {
        cutMajority(true);
        CompletableFuture<Void> write =
                marks.timeout(TIMEOUT).writeAsync("1", 0).toCompletableFuture();
        cluster.pass(TIMEOUT.dividedBy(2));
        assertThat(write).isNotDone();
        cutMajority(false);

        cluster.await(write);
        assertThat(cluster.await(marks.readAsync("1"))).isPresent();
    }

    @Test
    void aWriteFailsAtItsTimeout() {
        cutMajority(true);
        CompletionStage<Void> write = marks.timeout(TIMEOUT).writeAsync("1", 0);
        cluster.pass(TIMEOUT.minusMillis(100));
        assertThat(write.toCompletableFuture()).isNotDone();

        assertThat(cluster.awaitFailure(write)).isInstanceOf(QuorumUnreachableException.class);
    }

    @Test
    void closingTheEngineEndsTheRetries() {
        cutMajority(true);
        CompletionStage<Void> write = marks.timeout(Duration.ofDays(1)).writeAsync("1", 0);
        cluster.pass(TIMEOUT);
        member.redlock().close();

        assertThat(cluster.awaitFailure(write)).isInstanceOf(RedlockClosedException.class);
    }

    @Test
    void workIsIndependentOfTheLockOfTheSameNameAndCanBeHandedOver() {
        Lease work =
                cluster.await(member.redlock().acquireAsync(marks.request("1"))).orElseThrow();
        assertThat(cluster.tryAcquire(member, "orders:1")).isPresent();

        String handover = cluster.await(work.handoverAsync(TIMEOUT));
        Lease adopted = cluster.await(cluster.member("b").redlock().adoptAsync(handover, request -> request));

        assertThat(adopted.fencingToken()).isGreaterThan(work.fencingToken());
    }

    @Test
    void releasedFeaturesSendNoNewVerb() {
        member.redlock().membership().join();
        member.redlock().election("jobs", new ElectionListener() {}).start();
        Lease lease = cluster.tryAcquire(member, "a").orElseThrow();
        cluster.await(member.redlock().inspectAsync("a"));
        cluster.await(member.redlock().forceReleaseAsync(Resource.lock("a")));
        cluster.await(lease.releaseAsync());
        cluster.pass(RETENTION);

        ModelServer server = cluster.servers().get(0);
        assertThat(server.count(Verb.EXTEND)).isPositive();
        assertThat(server.count(Verb.MARK) + server.count(Verb.LIST)).isZero();
    }

    @Test
    void noTwoKeysShareAResource() {
        MarkNames names = new MarkNames("orders");
        String hashed = names.mark("x".repeat(2_000)).name().substring("orders:".length());
        List<String> keys =
                List.of("", " ", "?", "\ud800", "\ud801", "{a}:meta", "x".repeat(2_000), "x".repeat(2_001), hashed);

        assertThat(keys)
                .map(names::mark)
                .doesNotHaveDuplicates()
                .noneMatch(mark -> mark.name().contains("}"));
        assertThat(names.mark("inbox/größe: 1.csv").name()).isEqualTo("orders:inbox/größe: 1.csv");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "a:b", "{a}"})
    void aBadNameIsRefused(String name) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> member.redlock().marks(name, RETENTION))
                .withMessageStartingWith("name must");
    }

    @Test
    void badNumbersAreRefusedByName() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> marks.write("1", -1))
                .withMessageStartingWith("number");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> member.redlock().marks("orders", Duration.ZERO))
                .withMessageStartingWith("retention");
    }

    @Test
    void aMarkCannotBeTreatedAsALock() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> member.redlock().forceRelease(MARK))
                .withMessageContaining("is no lock");
    }

    private void cutMajority(boolean isCut) {
        member.link(0).down(isCut);
        member.link(1).down(isCut);
    }
}
