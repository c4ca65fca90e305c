// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Loss;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Release;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Verb;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a holder passes its key to the next caller of its member, and what that lease gets (S-A8). */
@ExtendWith(MutedLog.class)
class KeyPassingTest {

    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "3, false"})
    private @interface OnEachTopology {}

    private static final Duration RESERVING = Duration.ofMillis(1);

    private static StreakLine line(int nodes, boolean hasRollCall, UnaryOperator<LeaseRequest> ofNext) {
        ModelCluster cluster = new ModelCluster(nodes, hasRollCall ? Takeover.ROLL_CALL : Takeover.GUARDED);
        cluster.servers().forEach(server -> server.longest(RedlockOptions.LONGEST_MIXED_TTL));
        return new StreakLine(cluster, RedlockOptions.builder(), ofNext);
    }

    private static StreakLine reserved(int nodes, boolean hasRollCall, UnaryOperator<LeaseRequest> ofNext) {
        StreakLine line = line(nodes, hasRollCall, ofNext);
        line.cluster.pass(RESERVING);
        return line;
    }

    private static Lease passed(StreakLine line) {
        assertThat(line.passesKey()).isTrue();
        return line.awaitSoon(line.next);
    }

    @OnEachTopology
    void theNextLeaseBeginsWithoutACommand(int nodes, boolean hasRollCall) {
        StreakLine line = reserved(nodes, hasRollCall, UnaryOperator.identity());

        Lease next = passed(line);

        assertThat(line.sent).isEmpty();
        assertThat(next.fencingToken()).isGreaterThan(line.held.fencingToken());
        assertThat(line.cluster.await(line.held.releaseAsync())).isEqualTo(Release.ALREADY_RELEASED);
        assertThat(line.cluster.holders("stock")).isEqualTo(nodes);
        assertThat(line.cluster.await(next.releaseAsync())).isEqualTo(Release.RELEASED);
    }

    @OnEachTopology
    void theNextMemberGetsAHigherTokenWhateverTheClockDoes(int nodes, boolean hasRollCall) {
        StreakLine line = reserved(nodes, hasRollCall, UnaryOperator.identity());
        Lease next = passed(line);
        line.cluster.await(next.releaseAsync());

        line.cluster.servers().forEach(server -> server.stepClock(Duration.ofHours(-1)));
        ModelCluster.Member other = line.cluster.member("other", RedlockOptions.builder());
        line.cluster.pass(Duration.ofSeconds(10));

        assertThat(line.cluster.tryAcquire(other, "stock").orElseThrow().fencingToken())
                .isGreaterThan(next.fencingToken());
    }

    @OnEachTopology
    void theNextLeaseKeepsTheDeadline(int nodes, boolean hasRollCall) {
        StreakLine line = reserved(nodes, hasRollCall, UnaryOperator.identity());
        Duration left = line.held.remaining();

        line.held.releaseAsync();

        assertThat(line.next.join().orElseThrow().remaining()).isEqualTo(left);
    }

    @OnEachTopology
    void theNextLeaseGoesOnAfterADoubt(int nodes, boolean hasRollCall) {
        StreakLine line = reserved(nodes, hasRollCall, request -> request.autoExtend(true));
        Lease next = passed(line);
        line.member.redlock().threadLocks().keepOthersOut(next);

        line.member.links().forEach(link -> link.down(true));
        line.cluster.pass(Duration.ofSeconds(12));
        assertThat(LeaseWatch.of(next).isInDoubt()).isTrue();
        line.member.links().forEach(link -> link.down(false));
        line.cluster.pass(Duration.ofSeconds(3));

        assertThat(next.isValid()).isTrue();
    }

    @Test
    void theNextLeaseReclaimsItsKeyAfterARestart() {
        StreakLine line = reserved(1, true, request -> request.autoExtend(true));
        Lease next = passed(line);

        line.cluster.servers().forEach(ModelServer::forget);
        line.cluster.pass(Duration.ofSeconds(30));

        assertThat(next.isValid()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aFarNodeThatGrantsAfterThePassingCountsForThePresentLease(int passes) {
        ModelCluster cluster = new ModelCluster(3);
        cluster.servers().forEach(server -> server.longest(RedlockOptions.LONGEST_MIXED_TTL));
        ModelCluster.Member member = cluster.member("busy", RedlockOptions.builder());
        member.link(2).delay(Duration.ofMillis(3));
        StreakLine line = new StreakLine(cluster, member, UnaryOperator.identity());
        List<CompletableFuture<Optional<Lease>>> later = Stream.generate(
                        () -> member.redlock().acquireAsync(member.redlock().request("stock")))
                .limit(passes - 1)
                .toList();
        Lease present = passed(line);
        for (CompletableFuture<Optional<Lease>> waiting : later) {
            present.releaseAsync();
            present = line.awaitSoon(waiting);
        }
        assertThat(line.sent).doesNotContain(Verb.ACQUIRE);
        cluster.pass(Duration.ofSeconds(1));

        member.link(0).down(true);

        assertThat(cluster.await(present.extendAsync(Duration.ofSeconds(10)))).isGreaterThan(Duration.ofSeconds(9));
    }

    /** 32 nested callers overflow a stack of 256 KB, and the line then hangs. */
    @Test
    void callersThatReleaseInTheirCallbackDoNotPileUpOnTheStack() {
        StreakLine line = reserved(1, false, UnaryOperator.identity());
        List<Long> depths = new ArrayList<>();
        for (int caller = 0; caller < 40; caller++) {
            var _ = line.member
                    .redlock()
                    .acquireAsync(line.member.redlock().request("stock"), Runnable::run)
                    .thenAccept(lease -> {
                        depths.add(StackWalker.getInstance().walk(Stream::count));
                        lease.orElseThrow().releaseAsync();
                    });
        }

        line.held.releaseAsync();
        line.next.join().orElseThrow().releaseAsync();
        line.cluster.pass(Duration.ofMillis(2));

        assertThat(depths).hasSize(40);
        assertThat(Collections.max(depths) - Collections.min(depths)).isLessThan(250);
    }

    @OnEachTopology
    void theNextLeaseHasItsOwnMaxHold(int nodes, boolean hasRollCall) {
        StreakLine line =
                reserved(nodes, hasRollCall, request -> request.autoExtend(true).maxHold(Duration.ofSeconds(30)));
        Lease next = passed(line);

        line.cluster.pass(Duration.ofSeconds(29));
        assertThat(next.isValid()).isTrue();
        line.cluster.pass(Duration.ofSeconds(2));

        assertThat(next.loss()).map(Loss::reason).contains(Loss.Reason.HELD_TOO_LONG);
    }

    @OnEachTopology
    void anAbandonedKeyIsNotPassed(int nodes, boolean hasRollCall) {
        StreakLine line = reserved(nodes, hasRollCall, UnaryOperator.identity());

        line.held.abandon();

        assertThat(line.passesKey()).isFalse();
    }

    @OnEachTopology
    void aKeyThatWasHandedOverIsNotPassed(int nodes, boolean hasRollCall) {
        StreakLine line = reserved(nodes, hasRollCall, UnaryOperator.identity());

        line.cluster.await(line.held.handoverAsync(Duration.ofSeconds(10)));

        assertThat(line.passesKey()).isFalse();
    }

    @OnEachTopology
    void anExtendedKeyIsNotPassed(int nodes, boolean hasRollCall) {
        StreakLine line = reserved(nodes, hasRollCall, UnaryOperator.identity());

        line.held.extendAsync(Duration.ofSeconds(10));

        assertThat(line.passesKey()).isFalse();
    }

    @Test
    void aKeyWithAnotherTtlIsNotPassed() {
        assertThat(reserved(1, false, request -> request.ttl(Duration.ofSeconds(1)))
                        .passesKey())
                .isFalse();
    }

    @Test
    void aFreedKeyIsNotPassed() {
        StreakLine line = line(1, false, UnaryOperator.identity());

        line.cluster
                .servers()
                .getFirst()
                .execute(new Command(
                        Verb.FORCE, List.of(Resource.lock("stock")), List.of(), 10_000, List.of(), "operator"));

        assertThat(line.passesKey()).isFalse();
    }

    @Test
    void noKeyIsPassedAfterAMoveToNewData() {
        StreakLine line = line(1, true, UnaryOperator.identity());
        line.cluster.pass(RESERVING);
        line.member.link(0).delay(Duration.ofNanos(10_000));

        line.cluster.servers().getFirst().flush();
        line.member.link(0).check();
        line.cluster.pass(RESERVING);

        assertThat(line.passesKey()).isFalse();
    }
}
