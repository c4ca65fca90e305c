// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.hold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.AbortSignal;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.OrderlyStop;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Resource;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.integration.ThreadLocks;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.core.recipes.Permits;
import io.camelredlock.core.simulation.MutedLog;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The work of {@code use} and of {@link Once} in an outage. A lease is in doubt 10 s after its member was cut off. */
@ExtendWith(MutedLog.class)
final class CallInDoubtTest extends BlockingScene {

    private final LeaseRequest stock = redlock.request("stock");
    private final Once once = new Once(redlock, "orders");

    @Test
    void aCallThatEndsInDoubtPausesAndReturnsItsResult() throws Throwable {
        play(() -> {
            double began = now();

            String result = redlock.use(stock, (_, _) -> {
                cutOffFor(20);
                pass(12);
                return "booked";
            });

            assertThat(result).isEqualTo("booked");
            assertThat(now() - began).isBetween(20.0, 21.0);
        });
    }

    @Test
    void theSignalPausesAndTheWorkGoesOn() throws Throwable {
        play(() -> redlock.use(stock, (lease, signal) -> {
            cutOffFor(20);
            pass(12);
            signal.throwIfAborted();
            return assertThat(lease.isValid()).isTrue();
        }));
    }

    @Test
    void anOvertakenCallFails() throws Throwable {
        play(() -> assertThatThrownBy(() -> redlock.tryUse(stock, (_, _) -> {
                    cutOffFor(20);
                    CompletableFuture<Lease> rival = rivalAsks("stock");
                    pass(12);
                    after(0, () -> rival.resultNow().releaseAsync());
                    return "booked";
                }))
                .isInstanceOf(LeaseLostException.class));
    }

    @Test
    void aReentryBeginsOnlyAfterTheProof() throws Throwable {
        play(() -> redlock.use(stock, (outer, _) -> {
            cutOffFor(20);
            pass(12);
            return redlock.use(stock.timeout(Duration.ofMinutes(1)), (inner, _) -> {
                assertThat(inner).isEqualTo(outer);
                return assertThat(inner.isValid()).isTrue();
            });
        }));
    }

    /** An empty result would say that somebody else does the work. */
    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void aReentryFailsAtItsTimeoutAndLeavesTheDoubtAlone(int millis) throws Throwable {
        play(() -> redlock.use(stock, (_, _) -> {
            cutOffFor(20);
            pass(12);
            inNoTime(() -> {
                assertThatThrownBy(() -> redlock.tryUse(stock.timeout(Duration.ofMillis(millis)), (_, _) -> "booked"))
                        .isInstanceOf(QuorumUnreachableException.class);
                assertThatThrownBy(redlock.lock("stock")::tryLock).isInstanceOf(QuorumUnreachableException.class);
            });
            return "goes on";
        }));
    }

    @Test
    void aLockThatIsKeptForACommitAdmitsNoWorkInDoubt() throws Throwable {
        play(() -> {
            ThreadLocks.Entry call =
                    redlock.threadLocks().enter(stock.autoExtend(true)).getFirst();
            try (ThreadLocks.Entry _ = call.keep()) {
                call.close();
                cutOffFor(20);
                pass(12);
                inNoTime(() -> assertThatThrownBy(() -> redlock.threadLocks().borrow(stock.timeout(Duration.ZERO)))
                        .isInstanceOf(QuorumUnreachableException.class));

                redlock.use(
                        stock.timeout(Duration.ofMinutes(1)),
                        (lease, _) -> assertThat(lease.isValid()).isTrue());
            }
        });
    }

    @Test
    void aCallChecksItsReenteredLockAgainAfterTheWaitForAnother() throws Throwable {
        play(() -> {
            CompletableFuture<Lease> rival = rivalAsks("till");
            redlock.use(stock, (_, _) -> {
                refuseFor(20, "stock");
                after(12, () -> rival.resultNow().releaseAsync());
                return redlock.use(
                        redlock.request("stock", "till").timeout(Duration.ofMinutes(1)),
                        (both, _) -> assertThat(both.isValid()).isTrue());
            });
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void allLeasesOfACallAreCheckedAgainAfterAPause(boolean asksSignal) throws Throwable {
        String paused = asksSignal ? "till" : "stock"; // The call checks this one last.
        String earlier = asksSignal ? "stock" : "till";
        play(() -> {
            ThreadLocks.Entry outer =
                    redlock.threadLocks().enter(stock.autoExtend(true)).getFirst();
            CompletableFuture<?> goesOn = new CompletableFuture<>();
            assertThatThrownBy(() -> redlock.use(redlock.request("stock", "till"), (_, signal) -> {
                        refuseFor(20, paused);
                        pass(12);
                        after(2, () -> redlock.forceReleaseAsync(Resource.lock(earlier)));
                        if (asksSignal) {
                            signal.throwIfAborted();
                            goesOn.complete(null);
                        }
                        return "booked";
                    }))
                    .isInstanceOf(LeaseLostException.class);
            assertThat(goesOn).isNotDone();
            outer.close();
        });
    }

    @Test
    void anInterruptEndsTheDoubt() throws Throwable {
        play(() -> {
            double began = now();

            assertThatThrownBy(() -> redlock.use(stock, (_, _) -> {
                        cutOffFor(20);
                        pass(12);
                        after(1, Thread.currentThread()::interrupt);
                        return "booked";
                    }))
                    .isInstanceOf(LeaseLostException.class);

            assertThat(Thread.interrupted()).isTrue();
            assertThat(now() - began).isLessThan(15);
        });
    }

    enum End {
        TIMEOUT_OF_THE_STOP,
        DRAIN,
        CLOSE
    }

    @ParameterizedTest
    @EnumSource
    void theEndOfTheApplicationEndsTheDoubt(End end) throws Throwable {
        Runnable action = switch (end) {
            case TIMEOUT_OF_THE_STOP -> () -> redlock.threadLocks().beginStop(Duration.ZERO);
            case DRAIN -> () -> redlock.threadLocks().drain(Duration.ZERO);
            case CLOSE -> () -> OrderlyStop.begin(redlock);
        };
        play(() -> {
            double began = now();

            assertThatThrownBy(() -> redlock.use(stock, (_, _) -> {
                        cutOffFor(20);
                        pass(12);
                        after(1, action);
                        return "booked";
                    }))
                    .isInstanceOf(LeaseLostException.class);

            assertThat(now() - began).isLessThan(15);
        });
    }

    @Test
    void theWorkOfAKeyGoesOnAndIsDone() throws Throwable {
        play(() -> {
            assertThat(once.run("7", (_, _) -> {
                        cutOffFor(20);
                        pass(12);
                        return "booked";
                    }))
                    .contains("booked");
            assertThat(once.isDone("7")).isTrue();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBegunKeySurvivesADoubtAndKeepsOthersOutAfterALoss(boolean waits) throws Throwable {
        play(() -> {
            Once.Claim claim = (waits ? once.begin("7") : once.tryBegin("7")).orElseThrow();
            cutOffFor(20);
            pass(12);
            AbortSignal.of(claim.lease()).throwIfAborted();

            CompletableFuture<Lease> rival =
                    rivalAsks(redlock.marks("orders", Duration.ofDays(7)).request("7"));
            restartEmpty();
            pass(120);
            assertThat(claim.lease().isValid()).isFalse();
            assertThat(rival).isNotDone();
            claim.close();
            pass(2);
            assertThat(rival).isDone();
        });
    }

    @Test
    void aRequestForAPermitLeavesTheDoubtOfAnotherAlone() throws Throwable {
        Permits permits = new Permits(redlock, 1);
        play(() -> {
            Lease permit = permits.acquire(stock.autoExtend(true)).orElseThrow();
            try (ThreadLocks.Entry call = redlock.threadLocks().track(permit)) {
                call.run((_, _) -> {
                    cutOffFor(20);
                    pass(12);
                    return assertThat(permits.acquire(stock.timeout(Duration.ZERO)))
                            .isEmpty();
                });
            }
        });
    }

    /** Nothing tells the member when such work has ended, so a claim might block the name for good. */
    @Test
    void aPlainAcquisitionEndsAtItsDeadlineAndClaimsNothing() throws Throwable {
        play(() -> {
            Lease lease = redlock.acquire(stock.autoExtend(true)).orElseThrow();
            cutOffFor(20);
            pass(12);

            assertThat(LeaseWatch.of(lease).hasEnded()).isTrue();
            assertThat(redlock.threadLocks().isClaimed(lease)).isFalse();
        });
    }
}
