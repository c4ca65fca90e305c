// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.completion;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.internal.exchange.completion.WorkEndStateMachine.Leg;
import io.camelredlock.component.internal.exchange.completion.WorkEndStateMachine.State;
import io.camelredlock.component.internal.exchange.completion.WorkEndStateMachine.Verdict;
import io.camelredlock.component.internal.exchange.transaction.WatchedTransaction.Result;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Feeds the machine the events of a piece of work in random orders, and compares its verdict with what happened. */
class WorkEndStateMachineTest {

    private static final Verdict FAILED = new Verdict(WorkOutcome.FAILED, new IOException("a fault"));

    private final Thread thread = Thread.currentThread();

    @Test
    void workEndsOnceAndIsDoneOnlyIfNothingFailed() {
        Set<WorkOutcome> outcomes = EnumSet.noneOf(WorkOutcome.class);
        for (int seed = 0; seed < 5_000; seed++) {
            outcomes.add(new History(seed).play());
        }
        assertThat(outcomes).containsExactly(WorkOutcome.values());
    }

    @Test
    void aRetryAfterARollbackCanStillBeDone() {
        WorkEndStateMachine work = new WorkEndStateMachine(false);
        work.joinTransaction(thread);
        work.transactionEnded(Result.ROLLED_BACK);
        assertThat(work.advance()).isEmpty();

        assertThat(work.beginAgain()).isTrue();
        work.legEnded(work.first, Verdict.DONE);

        assertThat(work.advance()).contains(Verdict.DONE);
    }

    @Test
    void aFailedBlockWaitsForNeitherItsExchangeNorItsTransaction() {
        WorkEndStateMachine work = new WorkEndStateMachine(true);
        work.joinTransaction(thread);

        work.leaveBlock(FAILED, false, false);

        assertThat(work.advance()).contains(FAILED);
    }

    @Test
    void onlyTheThreadOfTheTransactionEndsTheWaitForIt() {
        WorkEndStateMachine work = new WorkEndStateMachine(false);
        work.joinTransaction(thread);
        work.endHere(Verdict.DONE);

        work.stopWaiting(null, true);
        assertThat(work.advance()).isEmpty();
        assertThat(work.state()).isEqualTo(State.AWAITING_COMMIT);

        work.stopWaiting(thread, false);
        assertThat(work.advance()).contains(Verdict.DONE);
    }

    private final class History {

        private final int seed;
        private final Random random;
        private final boolean confined;
        private final WorkEndStateMachine work;
        private final List<Runnable> due = new ArrayList<>();

        /** The block, the transaction and the legs on which the success of the work still depends. */
        private final Set<Object> open = new HashSet<>();

        private boolean failed;

        History(int seed) {
            this.seed = seed;
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            confined = random.nextBoolean();
            work = new WorkEndStateMachine(confined);
            open.add(work.first);
            if (confined) {
                open.add("block");
                due.add(this::leaveBlock);
            } else {
                due.add(() -> end(work.first));
            }
            if (random.nextBoolean()) {
                work.joinTransaction(thread);
                open.add("transaction");
                due.add(this::endTransaction);
            }
            due.addAll(Collections.<Runnable>nCopies(random.nextInt(4), this::send));
        }

        WorkOutcome play() {
            while (!due.isEmpty()) {
                State before = work.state();
                due.remove(random.nextInt(due.size())).run();
                Optional<Verdict> end = work.advance();
                assertThat(work.state()).as("seed %d", seed).isGreaterThanOrEqualTo(before);
                if (!failed) {
                    assertThat(end.isPresent())
                            .as("seed %d, open %s", seed, open)
                            .isEqualTo(open.isEmpty());
                }
                if (end.isPresent()) {
                    assertThat(end.get().isDone()).as("seed %d", seed).isEqualTo(!failed);
                    assertThat(open).as("seed %d", seed).doesNotContain("block");
                    assertThat(work.advance()).isEmpty();
                    return end.get().outcome();
                }
            }
            throw new AssertionError("The work of seed " + seed + " never ended");
        }

        private void leaveBlock() {
            work.leaveBlock(verdictOf("block"), random.nextBoolean(), false);
            due.add(() -> end(work.first));
        }

        private void end(Leg leg) {
            work.legEnded(leg, verdictOf(leg));
        }

        private Verdict verdictOf(Object part) {
            boolean fails = random.nextInt(5) == 0;
            failed |= open.remove(part) && fails;
            return fails ? FAILED : Verdict.DONE;
        }

        private void endTransaction() {
            Result result = List.of(Result.values()).get(random.nextInt(Result.values().length));
            open.remove("transaction");
            failed |= result == Result.ROLLED_BACK;
            if (confined && result != Result.PASSED) {
                open.remove(work.first);
            }
            work.transactionEnded(result);
        }

        private void send() {
            work.handOn(thread).ifPresent(leg -> {
                if (random.nextInt(4) == 0) {
                    assertThat(work.sendFailed(thread)).isTrue();
                } else {
                    work.sendSucceeded(thread);
                    open.add(leg);
                    due.add(() -> end(leg));
                }
            });
        }
    }
}
