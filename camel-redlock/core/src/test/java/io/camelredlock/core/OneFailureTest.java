// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.OneFailure.Source;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.spi.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Injects one error at each call of each dependency in turn. Afterwards every future must be complete, listeners must
 * know the true state, and free locks must be available.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The scene collects the futures and checks them.
@Tag("thorough")
class OneFailureTest {

    private static final Duration TTL = Duration.ofSeconds(3);
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** Covers all calls of most dependencies. The engine reads the clock more often, but in the same few places. */
    private static final int MOST = Integer.getInteger("failures", 60);

    /** One engine that meets the error, and another that does not. */
    static final class Scene {
        private final OneFailure failure;
        private final ModelCluster cluster = new ModelCluster(3);
        private final List<ModelNode> links = new ArrayList<>();
        private final Redlock redlock;
        private final Redlock other;
        private final List<String> told = new ArrayList<>();
        private final List<CompletableFuture<?>> futures = new ArrayList<>();
        private final LeaderElection election;
        private final LeaderElection rival;
        private boolean twoLeaders;

        Scene(Source source, int call) {
            failure = new OneFailure(source, call);
            ClientClock clock = new ClientClock(cluster.time(), 1);
            cluster.servers().forEach(server -> links.add(new ModelNode(cluster.time(), clock, server)));
            RedlockOptions options =
                    RedlockOptions.builder().ttl(TTL).memberId("a").build();
            links.forEach(link -> link.checkEvery(TTL.dividedBy(4)));
            Environment sound = new Environment(clock, clock, Runnable::run, new Random(3), () -> {});
            redlock = new Redlock(failure.around(links), options, failure.around(sound));
            other = cluster.member("b").redlock();
            election = redlock.election("orders", new ElectionListener() {
                @Override
                public void gained(LeaderElection now) {
                    told.add("gained");
                }

                @Override
                public void lost(LeaderElection now, Loss loss) {
                    told.add("lost");
                }
            });
            rival = other.election("orders", new ElectionListener() {});
            pass(Duration.ofSeconds(10)); // the clocks of the nodes are known then
            cluster.time().afterEach(() -> twoLeaders |= failure.unseen(election::isLeader) && rival.isLeader());
        }

        void pass(Duration duration) {
            OneFailure.pass(cluster.time(), duration);
        }

        /** A user's call. It may fail, but must end in time. */
        <T> CompletableFuture<T> call(Supplier<CompletionStage<T>> action) {
            CompletableFuture<T> future;
            try {
                future = action.get().toCompletableFuture();
            } catch (OneFailure.Injected atOnce) {
                future = CompletableFuture.failedFuture(atOnce);
            }
            futures.add(future);
            return future;
        }

        Optional<Lease> lease(CompletableFuture<Optional<Lease>> acquiring) {
            return acquiring.isCompletedExceptionally() ? Optional.empty() : acquiring.getNow(Optional.empty());
        }

        CompletableFuture<Optional<Lease>> acquiring(Redlock by) {
            return call(() -> by.acquireAsync(by.request("x").autoExtend(true).timeout(Duration.ofSeconds(5))));
        }

        Lease held() {
            CompletableFuture<Optional<Lease>> acquiring = acquiring(redlock);
            pass(SECOND);
            return lease(acquiring).orElseThrow();
        }

        void lead() {
            election.start();
            pass(SECOND);
            rival.start();
            pass(SECOND);
            assertThat(election.isLeader()).isTrue();
        }

        /** Both engines acquire in turn, which a leaked lease would prevent. */
        void checkLock() {
            failure.disarm();
            pass(TTL.multipliedBy(2)); // a lease whose release failed expires
            for (Redlock next : List.of(other, redlock)) {
                CompletableFuture<Optional<Lease>> acquiring = acquiring(next);
                pass(SECOND);
                assertThat(lease(acquiring)).as("the free lock").isPresent();
                lease(acquiring).ifPresent(lease -> call(lease::releaseAsync));
                pass(SECOND);
            }
        }

        /** The member takes over when the other one stops, and its listener hears of it. */
        void checkElection() {
            failure.disarm();
            pass(TTL.multipliedBy(3));
            rival.stop(CompletableFuture.completedFuture(null));
            pass(TTL.multipliedBy(2));
            assertThat(election.isLeader()).as("leads when nobody else does").isTrue();
            assertThat(told).as("the last it heard").endsWith("gained");
            assertThat(String.join(" ", told)).doesNotContain("gained gained", "lost lost");
        }

        void checkFutures() {
            assertThat(futures).allMatch(CompletableFuture::isDone);
            assertThat(twoLeaders).as("two leaders at once").isFalse();
        }
    }

    /** The engine's activity at the time of the error. */
    enum Doing {
        ACQUIRE {
            @Override
            void play(Scene scene) {
                scene.failure.arm();
                CompletableFuture<Optional<Lease>> acquiring = scene.acquiring(scene.redlock);
                scene.pass(Duration.ofSeconds(6));
                scene.checkFutures();
                scene.failure.disarm();
                scene.lease(acquiring).ifPresent(lease -> scene.call(lease::releaseAsync));
                scene.checkLock();
            }
        },
        WAIT {
            @Override
            void play(Scene scene) {
                CompletableFuture<Optional<Lease>> first = scene.acquiring(scene.other);
                scene.pass(SECOND);
                scene.failure.arm();
                CompletableFuture<Optional<Lease>> second = scene.acquiring(scene.redlock);
                CompletableFuture<Optional<Lease>> third = scene.acquiring(scene.redlock);
                scene.pass(SECOND);
                scene.call(scene.lease(first).orElseThrow()::releaseAsync);
                scene.pass(SECOND);
                scene.lease(second.isDone() ? second : third).ifPresent(lease -> scene.call(lease::releaseAsync));
                scene.pass(Duration.ofSeconds(5));
                scene.checkFutures();
                scene.failure.disarm();
                scene.lease(second).ifPresent(lease -> scene.call(lease::releaseAsync));
                scene.lease(third).ifPresent(lease -> scene.call(lease::releaseAsync));
                scene.checkLock();
            }
        },
        EXTEND {
            @Override
            void play(Scene scene) {
                Lease lease = scene.held();
                List<Loss> losses = new ArrayList<>();
                lease.addListener((ended, loss) -> losses.add(loss));
                scene.failure.arm();
                scene.call(() -> lease.extendAsync(TTL));
                scene.pass(TTL.multipliedBy(2));
                scene.checkFutures();
                scene.failure.disarm();
                assertThat(losses).as("told of the loss").hasSize(lease.isValid() ? 0 : 1);
                scene.call(lease::releaseAsync);
                scene.checkLock();
            }
        },
        RELEASE {
            @Override
            void play(Scene scene) {
                Lease lease = scene.held();
                scene.failure.arm();
                scene.call(lease::releaseAsync);
                scene.pass(SECOND);
                scene.checkFutures();
                scene.checkLock();
            }
        },
        STAND_FOR_ELECTION {
            @Override
            void play(Scene scene) {
                scene.failure.arm();
                scene.election.start();
                scene.pass(SECOND);
                scene.rival.start();
                scene.checkElection();
            }
        },
        LOSE_LEADERSHIP {
            @Override
            void play(Scene scene) {
                scene.lead();
                scene.failure.arm();
                scene.links.forEach(link -> link.down(true));
                scene.pass(TTL.multipliedBy(2));
                assertThat(scene.told).containsExactly("gained", "lost");
                scene.links.forEach(link -> link.down(false));
                scene.pass(SECOND);
                scene.checkElection();
            }
        },
        HAND_LEADERSHIP_OVER {
            @Override
            void play(Scene scene) {
                scene.lead();
                scene.failure.arm();
                scene.call(() -> scene.election.stop(CompletableFuture.completedFuture(null)));
                scene.told.clear();
                scene.pass(TTL.multipliedBy(2));
                scene.checkFutures();
                assertThat(scene.rival.isLeader()).isTrue();
                scene.election.start();
                scene.checkElection();
            }
        },
        CLOSE {
            @Override
            void play(Scene scene) {
                scene.lead();
                Lease lease = scene.held();
                scene.failure.arm();
                scene.call(lease::releaseAsync); // The close waits for it, and leaves the leadership to expire.
                scene.call(scene.redlock::end);
                scene.pass(TTL.multipliedBy(2));
                scene.checkFutures();
                assertThat(scene.told).containsExactly("gained", "lost");
                assertThat(lease.isValid()).isFalse();
                assertThat(scene.rival.isLeader()).isTrue();
                assertThat(scene.cluster.holders("x")).isZero();
            }
        };

        abstract void play(Scene scene);
    }

    @ParameterizedTest
    @EnumSource
    void oneErrorHasNoLastingEffect(Doing doing) {
        List<String> failed = new ArrayList<>();
        int injected = 0;
        for (Source source : Source.values()) {
            boolean reached = true;
            for (int call = 1; reached && call <= MOST; call++) {
                Scene scene = new Scene(source, call);
                try {
                    doing.play(scene);
                    scene.checkFutures();
                } catch (AssertionError | RuntimeException lasting) {
                    failed.add(source + " " + call + ": " + lasting.toString().replaceAll("\\s+", " "));
                }
                reached = scene.failure.isInjected();
                injected += reached ? 1 : 0;
            }
        }
        assertThat(failed).as("of %d errors", injected).isEmpty();
        assertThat(injected).as("errors that were thrown").isGreaterThan(10);
    }
}
