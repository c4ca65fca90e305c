// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** The limit of concurrent tasks. Queues replace threads and time. */
final class GrowingExecutorTest {

    private final Queue<Runnable> threads = new ArrayDeque<>();
    private final Queue<Runnable> checks = new ArrayDeque<>();
    private final List<Integer> done = new ArrayList<>();
    private final GrowingExecutor executor = new GrowingExecutor(2, 8, threads::add, checks::add);

    private void add(int tasks) {
        for (int number = 1; number <= tasks; number++) {
            int task = number;
            executor.execute(() -> done.add(task));
        }
    }

    @Test
    void queuesTasksBeyondTheLimit() {
        add(5);
        assertThat(threads).hasSize(2);

        threads.remove().run();

        assertThat(done).containsExactly(1, 3, 4, 5);
    }

    @Test
    void doublesTheLimitAfterAStall() {
        add(9);

        checks.remove().run();
        assertThat(threads).hasSize(4);
        checks.remove().run();

        assertThat(threads).hasSize(8);
        checks.remove().run();
        assertThat(threads).as("the maximum").hasSize(8);
    }

    @Test
    void keepsTheLimitWhileTasksFinish() {
        add(3);
        threads.remove().run();
        add(3);

        checks.remove().run();

        assertThat(threads).hasSize(2);
    }

    @Test
    void resetsTheLimitWhenIdle() {
        add(9);
        checks.remove().run();
        while (!threads.isEmpty()) {
            threads.remove().run();
        }

        add(9);

        assertThat(threads).hasSize(2);
    }

    @Test
    void continuesAfterAFailedTask() {
        executor.execute(() -> {
            throw new IllegalStateException("on purpose");
        });
        add(4);

        threads.remove().run();

        assertThat(done).containsExactly(2, 3, 4);
    }

    @Test
    void rejectsTasksWhenClosed() {
        GrowingExecutor closed = new GrowingExecutor(
                1,
                1,
                task -> {
                    throw new RejectedExecutionException("closed");
                },
                checks::add);

        assertThatThrownBy(() -> closed.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
        assertThatThrownBy(() -> closed.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
    }
}
