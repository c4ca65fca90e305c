// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.stop;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.springboot.stop.Board.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.LockTakenException;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.twin.Observations;
import io.camelredlock.twin.Twins;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.retry.RetryCallback;
import org.springframework.retry.RetryContext;
import org.springframework.retry.RetryListener;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.RetryConfiguration;
import org.springframework.retry.annotation.Retryable;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Two members contend in a method with {@code @Scheduled}, {@code @Retryable} and {@code @WithLock}, and the holder
 * closes. Its call ends as it does without the lock. That twin is also the control: it must count overlaps.
 */
@Tag("slow")
@Tag("matrix")
final class RetriedScheduleTwinsIT {

    private enum Ending {
        /** The call fails during the stop, and its next attempt has to win the lock back. */
        RETRIED,
        /**
         * The call outlasts the timeout, and still tidies up after Spring has interrupted it and the engine has closed.
         */
        INTERRUPTED
    }

    @Test
    void aRetryDuringTheStopGetsItsLock() throws Exception {
        compare(Ending.RETRIED, 1);
    }

    @Test
    @Tag("scenario")
    void aRetryDuringTheStopGetsItsLockOnThreeNodes() throws Exception {
        compare(Ending.RETRIED, 3);
    }

    @Test
    @Tag("scenario")
    void anInterruptedCallKeepsTheOtherMemberOut() throws Exception {
        compare(Ending.INTERRUPTED, 1);
    }

    private static void compare(Ending ending, int nodes) throws Exception {
        Observations without = new Twins<Ending>().compare(ending, (hasLock, seen) -> {
            Contest contest = new Contest(ending, seen);
            try (RedisNodes redis = RedisNodes.start(nodes)) {
                contest.play(hasLock ? LockedJob.class : Job.class, redis);
            }
            assertThat(contest.hasOverlapped.get())
                    .as("an overlap, with lock: %s", hasLock)
                    .isEqualTo(!hasLock);
        });

        assertThat(without.get("holder"))
                .containsExactly("began", ending == Ending.RETRIED ? "finished" : "interrupted");
    }

    /** What the two members do in their method, and what they share. */
    private static final class Contest implements RetryListener {

        private final Ending ending;
        private final Observations seen;
        private final AtomicInteger inside = new AtomicInteger();
        private final AtomicBoolean hasOverlapped = new AtomicBoolean();
        private final AtomicInteger rivalsCalls = new AtomicInteger();
        private final AtomicInteger refusals = new AtomicInteger();
        private final CompletableFuture<ThreadPoolTaskScheduler> closing = new CompletableFuture<>();
        private final CompletableFuture<?> closed = new CompletableFuture<>();

        Contest(Ending ending, Observations seen) {
            this.ending = ending;
            this.seen = seen;
        }

        void play(Class<?> job, RedisNodes redis) {
            try (ConfigurableApplicationContext holder = start(job, redis, this::hold)) {
                soon().until(() -> inside.get() == 1);
                closeBeside(holder, start(job, redis, rivalsCalls::incrementAndGet));
            }
        }

        private void closeBeside(ConfigurableApplicationContext holder, ConfigurableApplicationContext rival) {
            try (rival) {
                awaitRival();
                closing.complete(holder.getBean(ThreadPoolTaskScheduler.class));
                holder.close();
                closed.complete(null);
                soon().alias("the end of the holder's call")
                        .until(() -> seen.get("holder").size() > 1);
                int before = rivalsCalls.get();
                soon().alias("the rival goes on").until(() -> rivalsCalls.get() > before);
            }
        }

        private void hold() {
            if (!seen.get("holder").isEmpty()) {
                awaitRival();
                seen.add("holder", "finished");
                return;
            }
            seen.add("holder", "began");
            if (ending == Ending.RETRIED) {
                ThreadPoolTaskScheduler scheduler = closing.join();
                soon().until(() -> scheduler.getScheduledExecutor().isShutdown());
                throw new ConcurrencyFailureException("The first attempt fails.");
            }
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException bySpring) {
                closed.join();
                awaitRival();
                seen.add("holder", "interrupted");
            }
        }

        /** Waits for two results of the other member, because the first may be of an attempt that began earlier. */
        private void awaitRival() {
            int before = rivalsCalls.get() + refusals.get();
            soon().alias("the rival contends").until(() -> rivalsCalls.get() + refusals.get() >= before + 2);
        }

        private void count(Runnable work) {
            if (inside.incrementAndGet() > 1) {
                hasOverlapped.set(true);
            }
            try {
                work.run();
            } finally {
                inside.decrementAndGet();
            }
        }

        @Override
        public <T, E extends Throwable> void onError(
                RetryContext context, RetryCallback<T, E> call, Throwable failure) {
            if (failure instanceof LockTakenException) {
                refusals.incrementAndGet();
            }
        }

        private ConfigurableApplicationContext start(Class<?> job, RedisNodes redis, Runnable work) {
            return new SpringApplicationBuilder(Application.class, job)
                    .web(WebApplicationType.NONE)
                    .initializers(spring -> {
                        spring.getBeanFactory().registerSingleton("contest", this);
                        spring.getBeanFactory().registerSingleton("work", new Body(() -> count(work)));
                    })
                    .properties(
                            "camel.cluster.redlock.nodes=" + redis.addresses(),
                            "spring.lifecycle.timeout-per-shutdown-phase="
                                    + (ending == Ending.RETRIED ? PATIENCE : "300ms"),
                            "spring.main.banner-mode=off",
                            "logging.level.root=warn")
                    .run();
        }
    }

    record Body(Runnable work) {}

    @EnableAutoConfiguration
    @EnableScheduling
    static class Application {

        /**
         * This is what {@code @EnableRetry} declares. That annotation needs AspectJ, which would change the proxies of
         * all other tests.
         */
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static RetryConfiguration retries() {
            RetryConfiguration retries = new RetryConfiguration();
            retries.setOrder(Ordered.LOWEST_PRECEDENCE - 1);
            return retries;
        }
    }

    static class Job {

        private final Body body;

        Job(Body body) {
            this.body = body;
        }

        @Scheduled(fixedDelay = 10)
        @Retryable(
                retryFor = {LockTakenException.class, ConcurrencyFailureException.class},
                maxAttempts = 1_000,
                backoff = @Backoff(20))
        public void run() {
            body.work().run();
        }
    }

    /** Spring lets the method inherit the retries, but not the schedule. */
    static class LockedJob extends Job {

        LockedJob(Body body) {
            super(body);
        }

        @Override
        @Scheduled(fixedDelay = 10)
        @WithLock(value = "report", timeout = "100ms")
        public void run() {
            super.run();
        }
    }
}
