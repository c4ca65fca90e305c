// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import static io.camelredlock.core.internal.lease.DoubtScene.cut;
import static io.camelredlock.core.internal.lease.DoubtScene.waiter;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.AbortSignal;
import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Loss;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.integration.LeaseWatch.Phase;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a lease is in doubt, and how that ends (S-J0 to S-J2). */
@ExtendWith(MutedLog.class)
final class DoubtTest {

    private DoubtScene scene = new DoubtScene(1);

    private static Phase phase(Lease lease) {
        return LeaseWatch.of(lease).phase();
    }

    private Lease inDoubt() {
        Lease lease = scene.work();
        scene.outage(true);
        scene.pass(12);
        assertThat(phase(lease)).isEqualTo(Phase.IN_DOUBT);
        return lease;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void workGoesOnWithItsFencingTokenAlthoughARivalWaits(int nodes) {
        scene = new DoubtScene(nodes);
        Lease lease = inDoubt();
        long fencingToken = lease.fencingToken();
        CompletableFuture<Optional<Lease>> rival = waiter(scene.rival);
        CompletableFuture<?> pause = LeaseWatch.of(lease).endOfDoubt();

        cut(scene.rival, false);
        scene.pass(8);
        assertThat(scene.cluster.holders("stock")).as("keys of the rival").isEqualTo(nodes);
        assertThat(pause).isNotDone();
        cut(scene.worker, false);
        scene.cluster.await(pause);
        scene.pass(60);

        assertThat(lease.isValid()).isTrue();
        assertThat(lease.fencingToken()).isEqualTo(fencingToken);
        assertThat(LeaseWatch.of(lease).hasMetOutage()).isTrue();
        assertThat(rival).isNotDone();
        lease.releaseAsync();
        assertThat(scene.within(1, rival).fencingToken()).isGreaterThan(fencingToken);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "1, false", "3, true", "3, false"})
    void anOvertakenHolderDoesNotGoOn(int nodes, boolean hasRivalReleased) {
        scene = new DoubtScene(nodes);
        Lease lease = scene.work();
        cut(scene.worker, true);
        Lease rival = scene.within(12, waiter(scene.rival));
        if (hasRivalReleased) {
            rival.releaseAsync();
        }
        assertThat(phase(lease)).isEqualTo(Phase.IN_DOUBT);

        cut(scene.worker, false);
        scene.pass(1);

        assertThat(LeaseWatch.of(lease).loss()).map(Loss::reason).contains(Loss.Reason.TAKEN_OVER);
        assertThat(rival.isValid()).isNotEqualTo(hasRivalReleased);
    }

    @Test
    void newDataProvesNothingWithoutARollCall() {
        Lease lease = inDoubt();

        scene.cluster.servers().forEach(ModelServer::restart);
        scene.outage(false);
        scene.pass(6);

        assertThat(scene.worker.redlock().threadLocks().isClaimed(lease)).isTrue();
    }

    /** The worker reaches two nodes, and only one of them proves its lease. The rival's quorum leaves that one out. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDoubtGivesWayToAClaimIfTheNodesInReachCannotEndIt(boolean hadAllKeys) {
        scene = new DoubtScene(3);
        scene.worker.link(1).down(!hadAllKeys);
        Lease lease = inDoubt();
        scene.cluster.servers().get(1).forget();
        scene.worker.link(0).down(false);
        scene.worker.link(1).down(false);
        scene.rival.link(1).down(false);
        scene.rival.link(2).down(false);
        CompletableFuture<Optional<Lease>> rival = waiter(scene.rival);

        scene.pass(60);

        assertThat(rival).isNotDone();
        assertThat(lease.loss()).map(Loss::reason).contains(hadAllKeys ? Loss.Reason.TAKEN_OVER : Loss.Reason.EXPIRED);
        lease.releaseAsync();
        assertThat(scene.within(25, rival).fencingToken()).isGreaterThan(lease.fencingToken());
    }

    static Stream<Named<Consumer<Lease>>> questions() {
        return Stream.of(
                Named.of("isValid", lease -> assertThat(lease.isValid()).isFalse()),
                Named.of("loss", lease -> assertThat(lease.loss()).isPresent()),
                Named.of("remaining", lease -> assertThat(lease.remaining()).isZero()),
                Named.of(
                        "isAborted",
                        lease -> assertThat(AbortSignal.of(lease).isAborted()).isTrue()),
                Named.of("verify", Lease::verifyAsync),
                Named.of("release", Lease::releaseAsync),
                Named.of("addListener", lease -> lease.addListener((_, _) -> {})));
    }

    @ParameterizedTest
    @MethodSource("questions")
    void workThatAsksHearsOfALossThatIsFinal(Consumer<Lease> question) {
        Lease lease = inDoubt();

        question.accept(lease);
        scene.outage(false);
        scene.pass(5);

        assertThat(lease.loss()).map(Loss::reason).contains(Loss.Reason.EXPIRED);
    }

    @Test
    void aFailedExtensionByTheHolderEndsTheDoubt() {
        Lease lease = inDoubt();

        assertThat(scene.cluster.awaitFailure(lease.extendAsync(Duration.ofSeconds(10))))
                .isInstanceOf(LeaseLostException.class);
    }

    @Test
    void reportsLeaveTheDoubtAlone() {
        Lease lease = inDoubt();

        assertThat(lease.toString()).contains("in doubt");
        assertThat(scene.worker.redlock().admin().leases()).hasSize(1);
        assertThat(LeaseWatch.of(lease).remaining()).isZero();

        assertThat(phase(lease)).isEqualTo(Phase.IN_DOUBT);
    }

    @Test
    void aListenerHearsOfTheDeadline() {
        Lease lease = scene.work();
        List<Loss> heard = new ArrayList<>();
        lease.addListener((_, loss) -> heard.add(loss));

        cut(scene.worker, true);
        scene.pass(10);

        assertThat(heard).hasSize(1);
    }

    @Test
    void aDoubtEndsAfterThirtySecondsInAClaim() {
        Lease lease = inDoubt();
        CompletableFuture<?> pause = LeaseWatch.of(lease).endOfDoubt();

        scene.pass(27);
        assertThat(pause).isNotDone();
        scene.pass(2);

        assertThat(pause).isDone();
        assertThat(scene.worker.redlock().threadLocks().isClaimed(lease)).isTrue();
    }

    @Test
    void aProlongedDoubtEndsWithAProofAfterAnyTime() {
        Lease lease = inDoubt();
        LeaseWatch.of(lease).prolongDoubtWhile(() -> true);

        scene.pass(600);
        scene.outage(false);
        scene.pass(1);

        assertThat(lease.isValid()).isTrue();
    }

    @Test
    void maxHoldEndsADoubtWhenItHasPassedAndNoSooner() {
        Lease lease = scene.work(request -> request.maxHold(Duration.ofSeconds(25)));
        scene.outage(true);

        scene.pass(24);
        assertThat(phase(lease)).isEqualTo(Phase.IN_DOUBT);
        scene.pass(1);

        assertThat(LeaseWatch.of(lease).loss()).map(Loss::reason).contains(Loss.Reason.HELD_TOO_LONG);
    }

    @Test
    void anInterruptEndsTheDoubtAndStays() {
        Lease lease = inDoubt();

        Thread.currentThread().interrupt();

        assertThat(LeaseWatch.of(lease).awaitLoss()).isPresent();
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void aCloseEndsTheDoubt() {
        CompletableFuture<?> pause = LeaseWatch.of(inDoubt()).endOfDoubt();

        scene.worker.redlock().close();

        assertThat(pause).isDone();
    }

    @ParameterizedTest
    @CsvSource({"CLASSIC, true", "STRICT, true", "GUARDED, false"})
    void thereIsNoDoubtWithoutAProof(Takeover mode, boolean hasFencing) {
        scene = new DoubtScene(1, mode, RedlockOptions.builder().fencing(hasFencing));
        Lease lease = scene.work();

        cut(scene.worker, true);
        scene.pass(10);

        assertThat(phase(lease)).isEqualTo(Phase.ENDED);
    }

    @Test
    void aPlainLeaseIsNeverInDoubt() {
        Lease lease = scene.within(1, waiter(scene.worker));

        cut(scene.worker, true);
        scene.pass(10);

        assertThat(phase(lease)).isEqualTo(Phase.ENDED);
    }

    @Test
    void aWaiterOfTheSameMemberNeitherBeginsNorSpoilsTheProof() {
        Lease lease = scene.work();
        scene.worker.link(0).refuse(command -> command.verb() == Verb.EXTEND || command.verb() == Verb.RESUME);
        CompletableFuture<Optional<Lease>> own = waiter(scene.worker);

        scene.pass(25);
        assertThat(own).isNotDone();
        scene.worker.link(0).refuse(_ -> false);
        scene.pass(3);

        assertThat(lease.isValid()).isTrue();
    }

    @Test
    void unansweredResumptionsAndClaimsKeepTheirNormalPause() {
        inDoubt();
        List<Verb> sent = new ArrayList<>();
        scene.worker.link(0).refuse(command -> sent.add(command.verb()));

        scene.pass(50);

        assertThat(sent).containsOnly(Verb.RESUME, Verb.CLAIM).hasSizeLessThan(25);
    }

    @Test
    void theLogTellsOnceOfThePauseAndOnceOfItsEnd() {
        try (CapturedLog log = new CapturedLog()) {
            scene.work(_ -> scene.worker.redlock().request("other").autoExtend(true));
            inDoubt();
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("LeasesInDoubt"))
                    .singleElement()
                    .asString()
                    .contains("pauses");

            scene.outage(false);
            scene.pass(1);

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("LeasesInDoubt"))
                    .hasSize(2)
                    .last()
                    .asString()
                    .contains("go on: 2", "lost: 0");
        }
    }
}
