// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

@SuppressWarnings("ThreadLocalUsage") // each test has its own values
final class OriginThreadFactoryTest {

    private final AtomicBoolean failsToCopy = new AtomicBoolean();
    private final AtomicBoolean failsToConstruct = new AtomicBoolean();
    private final List<String> constructedOn = new CopyOnWriteArrayList<>();
    private final AtomicReference<ThreadParent> parent = new AtomicReference<>(ThreadParent.withoutValues());
    private final ThreadFactory threads = new OriginThreadFactory(this::construct, parent::getAcquire, () -> false);
    private final InheritableThreadLocal<String> value = new InheritableThreadLocal<>() {
        @Override
        protected String initialValue() {
            return "none";
        }

        @Override
        protected String childValue(String ofParent) {
            if (failsToCopy.getAndSet(false)) {
                throw new IllegalStateException("cannot copy");
            }
            return ofParent;
        }
    };

    private Thread construct(Runnable task) {
        if (failsToConstruct.getAndSet(false)) {
            throw new OutOfMemoryError("no thread");
        }
        constructedOn.add(Thread.currentThread().getName());
        Thread thread = new Thread(task, "worker");
        thread.setUncaughtExceptionHandler((failed, expected) -> {});
        return thread;
    }

    private void takeOrigin(String ofOrigin) {
        value.set(ofOrigin);
        parent.set(ThreadParent.likeCurrentThread());
        value.remove();
    }

    private String seenByNewThread() throws InterruptedException {
        StringBuilder seen = new StringBuilder();
        Thread thread = threads.newThread(() -> {
            seen.append(value.get());
            value.set("left over");
        });
        thread.start();
        thread.join();
        return seen.toString();
    }

    @Test
    void aThreadPerTaskWaitsForTheParentOnlyOnceAndInheritsNothingFromEarlierTasks() throws Exception {
        takeOrigin("origin");

        for (int task = 0; task < 100; task++) {
            assertThat(seenByNewThread()).isEqualTo("origin");
        }

        assertThat(constructedOn).containsOnlyOnce("RedlockThreadParent");
    }

    @Test
    void aSpareOfAnEarlierOriginIsNotUsed() throws Exception {
        takeOrigin("set-up");
        seenByNewThread();
        takeOrigin("start");

        assertThat(seenByNewThread()).isEqualTo("start");
    }

    @Test
    void anInterruptedCallerGetsItsThreadAndKeepsItsInterrupt() {
        Thread.currentThread().interrupt();

        Thread thread = threads.newThread(() -> {});

        assertThat(Thread.interrupted()).isTrue();
        assertThat(thread.getName()).isEqualTo("worker");
    }

    /** {@link GrowingExecutor} tries again only after an Error. */
    @Test
    void anErrorOfTheFactoryReachesTheCallerAndTheOriginSurvives() throws Exception {
        takeOrigin("origin");
        failsToConstruct.set(true);

        assertThatThrownBy(this::seenByNewThread).isInstanceOf(OutOfMemoryError.class);

        assertThat(seenByNewThread()).isEqualTo("origin");
    }

    @Test
    void aTaskRunsEvenIfItsThreadCannotConstructASpare() throws Exception {
        AtomicBoolean hasRun = new AtomicBoolean();
        Thread thread = threads.newThread(() -> hasRun.set(true));
        failsToConstruct.set(true);

        thread.start();
        thread.join();

        assertThat(hasRun).isTrue();
    }

    @Test
    void valuesThatCannotBeCopiedAreDropped() throws Exception {
        takeOrigin("origin");
        failsToCopy.set(true);

        assertThatThrownBy(this::seenByNewThread).hasMessage("cannot copy");

        assertThat(seenByNewThread()).isEqualTo("none");
    }
}
