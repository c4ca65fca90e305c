// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.OrderlyStop;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.services.Marks;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.LinkedList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Thousands of pieces of work end at once on a node that needs a millisecond for each mark, in virtual time. */
@ExtendWith(MutedLog.class)
@Tag("thorough")
final class RepeatWindowTest {

    private static final int MARKS = 3_000;

    private final ModelCluster cluster = new ModelCluster(1);
    private final Member member = cluster.member("a", RedlockOptions.builder());
    private final Marks marks = member.redlock().marks("orders", Duration.ofDays(1));

    @SuppressWarnings("JdkObsolete") // The link needs a list, and the node takes from its head.
    private final LinkedList<Call> queue = new LinkedList<>();

    private List<CompletableFuture<Void>> writeAll(Duration timeout) {
        member.link(0).queueIn(queue);
        return IntStream.range(0, MARKS)
                .mapToObj(key -> marks.timeout(timeout).writeAsync("" + key, 0).toCompletableFuture())
                .toList();
    }

    /** The node executes every command that has reached it, also one whose sender has stopped waiting. */
    private void serve(Duration time) {
        for (long millis = 0; millis < time.toMillis(); millis++) {
            queue.reversed().stream().takeWhile(Call::isQueued).forEach(Call::begin);
            Call next = queue.poll();
            if (next != null && next.command().verb() == Verb.MARK) {
                next.answer(Answer.granted(List.of()));
            }
            cluster.pass(Duration.ofMillis(1));
        }
    }

    @Test
    void repeatedWritesDoNotKeepEachOtherFromAnAnswer() {
        List<CompletableFuture<Void>> writes = writeAll(Duration.ofHours(1));

        serve(Duration.ofSeconds(15));

        assertThat(writes.stream().filter(write -> !write.isDone()).count()).isZero();
    }

    @Test
    void norDoTheMarksThatAreSentInTheBackground() {
        Lease ended = cluster.tryAcquire(member, "job").orElseThrow();
        cluster.await(ended.releaseAsync());
        writeAll(Duration.ZERO);
        IntStream.range(0, MARKS).forEach(key -> marks.keepWriting("" + key, 0, ended));

        serve(Duration.ofSeconds(30));

        assertThat(queue.size()).isLessThan(10);
    }

    @Test
    void aWriteThatWaitsForRoomStillEndsAtItsTimeout() {
        List<CompletableFuture<Void>> writes = writeAll(Duration.ofSeconds(2));

        cluster.pass(Duration.ofSeconds(3));

        assertThat(writes)
                .allMatch(write -> write.isDone() && write.exceptionNow() instanceof QuorumUnreachableException);
    }

    @Test
    void aCloseEndsTheWaitForRoom() {
        List<CompletableFuture<Void>> writes = writeAll(Duration.ofHours(1));
        cluster.pass(Duration.ofSeconds(3));

        OrderlyStop.begin(member.redlock());

        assertThat(writes.stream().filter(write -> !write.isDone()).count()).isLessThanOrEqualTo(RepeatWindow.WIDTH);
        assertThat(writes)
                .filteredOn(CompletableFuture::isDone)
                .allMatch(write -> write.exceptionNow() instanceof RedlockClosedException);
    }
}
