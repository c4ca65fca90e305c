// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.springboot.internal.job.OncePerTickPostProcessor;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.camel.CamelContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Phased;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** {@link OncePerTick} on methods with a fixed rate, and members that stop while such a method runs. */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
final class FixedRateTicksIT {

    private static final String AWAIT = "spring.task.scheduling.shutdown.await-termination";
    private static final String SHORT_STOP = "spring.lifecycle.timeout-per-shutdown-phase=500ms";

    private final RedisNodes nodes = RedisNodes.start(1);
    private final Runs runs = new Runs();
    private final List<ConfigurableApplicationContext> members = new CopyOnWriteArrayList<>();

    /** The methods of all members share this state. */
    static final class Runs {

        final List<Long> finishedBefore = new CopyOnWriteArrayList<>();
        final List<String> history = new CopyOnWriteArrayList<>();
        final CountDownLatch mayEnd = new CountDownLatch(1);
    }

    @EnableAutoConfiguration
    @EnableScheduling
    static class Application {}

    static class Frequent {

        private final Redlock redlock;
        private final Runs runs;

        Frequent(Redlock redlock, Runs runs) {
            this.redlock = redlock;
            this.runs = runs;
        }

        @Scheduled(fixedRate = 300)
        @OncePerTick(value = "frequent", catchUp = "${catch-up}")
        void work() {
            runs.finishedBefore.add(redlock.marks("oncePerTick", Duration.ofDays(8))
                    .timeout(PATIENCE.multipliedBy(2))
                    .read("frequent")
                    .orElse(-1));
        }
    }

    /** Each member fires it at its start, and all of them for the same tick. It blocks on member a. */
    static class Lengthy {

        private final String member;
        private final Runs runs;

        Lengthy(Environment environment, Runs runs) {
            this.member = environment.getRequiredProperty("member");
            this.runs = runs;
        }

        @Scheduled(fixedRate = 10_000, timeUnit = DAYS)
        @OncePerTick("lengthy")
        void work() throws InterruptedException {
            runs.history.add(member + " begins");
            if (member.equals("a")) {
                runs.mayEnd.await();
            }
            runs.history.add(member + " ends");
        }
    }

    @AfterEach
    void stopAll() {
        runs.mayEnd.countDown();
        members.forEach(ConfigurableApplicationContext::close);
        nodes.close();
    }

    @Test
    void refusesACatchUpThatWasMeantToBeLonger() {
        assertThatThrownBy(() -> start(Frequent.class, "catch-up=6"))
                .hasStackTraceContaining("catchUp: '6' has no unit");
        assertThatThrownBy(() -> start(Frequent.class, "catch-up=1M"))
                .hasStackTraceContaining("catchUp: '1M' could mean");
    }

    @Test
    void oneMemberRunsEachInterval() {
        start(Frequent.class, "catch-up=6ms");
        start(Frequent.class, "catch-up=1m");
        int alone = runs.finishedBefore.size();

        await().atMost(PATIENCE.multipliedBy(2)).until(() -> runs.finishedBefore.size() >= alone + 6);

        assertThat(List.copyOf(runs.finishedBefore))
                .doesNotHaveDuplicates()
                .isSorted()
                .allMatch(tick -> tick == -1 || tick % 300 == 0);
    }

    @Test
    void aStoppingMemberKeepsTheLockUntilItsRunHasEnded() throws Exception {
        ConfigurableApplicationContext a =
                start(Lengthy.class, "member=a", "spring.lifecycle.timeout-per-shutdown-phase=5m");
        await().atMost(PATIENCE.multipliedBy(2)).until(() -> !runs.history.isEmpty());
        ConfigurableApplicationContext b = start(Lengthy.class, "member=b");
        OncePerTickPostProcessor methods = a.getBean(OncePerTickPostProcessor.class);

        CompletableFuture<Void> stop = CompletableFuture.runAsync(a::close, task -> new Thread(task).start());
        await().atMost(PATIENCE.multipliedBy(2)).until(() -> !methods.isRunning());
        await().atMost(PATIENCE.multipliedBy(2))
                .during(Duration.ofSeconds(1))
                .until(() -> !stop.isDone() && runs.history.size() == 1);
        runs.mayEnd.countDown();
        stop.get(PATIENCE.multipliedBy(2).toSeconds(), SECONDS);

        awaitSuccess(b);
        assertThat(runs.history).containsExactly("a begins", "a ends");
    }

    @Test
    void theLockOutlastsCamelWhileSpringAwaitsTheRun() throws Exception {
        ConfigurableApplicationContext a =
                start(Lengthy.class, "member=a", SHORT_STOP, AWAIT + "=true", AWAIT + "-period=5m");
        await().atMost(PATIENCE.multipliedBy(2)).until(() -> !runs.history.isEmpty());
        ConfigurableApplicationContext b = start(Lengthy.class, "member=b");
        CamelContext camel = a.getBean(CamelContext.class);
        Redlock engine = a.getBean(Redlock.class);
        assertThat(a.getBean(SchedulersStopFirst.class).getPhase()).isEqualTo(((Phased) camel).getPhase() + 1);

        CompletableFuture<Void> stop = CompletableFuture.runAsync(a::close, task -> new Thread(task).start());
        await().atMost(PATIENCE.multipliedBy(2)).until(camel::isStopped);
        AtomicLong remaining = new AtomicLong(Long.MAX_VALUE);
        await("an extension").atMost(PATIENCE.multipliedBy(2)).until(() -> {
            long now = nodes.get(0).pttl("redlock:lengthy");
            return now > remaining.getAndSet(now);
        });
        runs.mayEnd.countDown();
        stop.get(PATIENCE.multipliedBy(2).toSeconds(), SECONDS);

        awaitSuccess(b);
        assertThat(runs.history).containsExactly("a begins", "a ends");
        assertThatThrownBy(() -> engine.tryAcquire("any")).isInstanceOf(RedlockClosedException.class);
    }

    @Test
    void theLockIsLeftToExpireWhenSpringStopsWaiting() {
        ConfigurableApplicationContext a =
                start(Lengthy.class, "member=a", SHORT_STOP, AWAIT + "=true", AWAIT + "-period=200ms");
        await().atMost(PATIENCE.multipliedBy(2)).until(() -> !runs.history.isEmpty());

        a.close();

        assertThat(nodes.get(0).get("redlock:lengthy")).isPresent();
        await().until(() -> nodes.get(0).get("redlock:lengthy").isEmpty());
        assertThat(runs.history).containsExactly("a begins");
    }

    @Test
    void aNewMemberRepeatsARunThatTheStopCutOff() {
        ConfigurableApplicationContext a = start(Lengthy.class, "member=a", SHORT_STOP);
        await().atMost(PATIENCE.multipliedBy(2)).until(() -> !runs.history.isEmpty());

        a.close();

        awaitSuccess(start(Lengthy.class, "member=b"));
        assertThat(runs.history).containsExactly("a begins", "b begins", "b ends");
    }

    private static void awaitSuccess(ConfigurableApplicationContext member) {
        RedlockAdmin admin = new RedlockAdmin(member.getBean(CamelContext.class), null, "a test");
        await().atMost(PATIENCE.multipliedBy(2))
                .untilAsserted(() -> assertThat(admin.overview().toString()).contains("outcome=succeeded"));
    }

    private ConfigurableApplicationContext start(Class<?> job, String... properties) {
        ConfigurableApplicationContext member = new SpringApplicationBuilder(Application.class, job)
                .web(WebApplicationType.NONE)
                .initializers(context -> context.getBeanFactory().registerSingleton("runs", runs))
                .properties("camel.cluster.redlock.nodes=" + nodes.addresses(), "spring.main.banner-mode=off")
                .properties(properties)
                .run();
        members.add(member);
        return member;
    }
}
