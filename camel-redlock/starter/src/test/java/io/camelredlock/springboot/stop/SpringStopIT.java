// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.stop;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.springboot.stop.Board.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LockTakenException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** Spring lets its executors finish after Camel has stopped. Their work gets its locks, and their loops end. */
@Tag("slow")
@Tag("matrix")
@Tag("camel-contract")
final class SpringStopIT {

    private final RedisNodes nodes = RedisNodes.start(1);
    private final Redlock other = connect(nodes.addresses());
    private final CompletableFuture<?> mayEnd = new CompletableFuture<>();
    private ConfigurableApplicationContext spring;
    private CamelContext camel;
    private Redlock engine;
    private ThreadPoolTaskExecutor executor;

    @EnableAutoConfiguration
    static class Application {

        @Bean
        ThreadPoolTaskExecutor workers() {
            ThreadPoolTaskExecutor workers = new ThreadPoolTaskExecutor();
            workers.setCorePoolSize(4);
            workers.setWaitForTasksToCompleteOnShutdown(true);
            workers.setAwaitTerminationSeconds(3600);
            return workers;
        }

        @Bean
        @ConditionalOnProperty("async.events")
        SimpleApplicationEventMulticaster applicationEventMulticaster(ThreadPoolTaskExecutor workers) {
            SimpleApplicationEventMulticaster events = new SimpleApplicationEventMulticaster();
            events.setTaskExecutor(workers);
            return events;
        }

        /** Spring would destroy this bean before the executor, because it is the later one. */
        @Bean
        @ConditionalOnProperty("own.engine")
        Redlock own(@Value("${camel.cluster.redlock.nodes}") String addresses) {
            return connect(addresses);
        }
    }

    @AfterEach
    void close() {
        mayEnd.complete(null);
        try (nodes;
                other) {
            executor.getThreadPoolExecutor().shutdownNow();
            spring.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"own.engine=false", "own.engine=true", "async.events=true"})
    void queuedCallsGetTheirLocks(String setting) {
        start(setting);
        AtomicInteger begun = new AtomicInteger();
        List<Future<Integer>> calls = IntStream.range(0, 40)
                .mapToObj(number -> executor.submit(() -> {
                    begun.incrementAndGet();
                    soon().until(() -> executor.getThreadPoolExecutor().isShutdown());
                    return engine.use(engine.request("order"), (lease, signal) -> number);
                }))
                .toList();
        // With asynchronous events, Spring pauses the executor at the close, and never wakes a worker that takes a task
        // during the pause. So no worker may still be busy with an event of the start.
        soon().until(() -> begun.get() == executor.getCorePoolSize());

        assertThat(elsewhere(this::closeSpring)).succeedsWithin(PATIENCE);

        assertThat(calls).allSatisfy(call -> assertThat(call.get()).isNotNull());
        assertThatThrownBy(() -> engine.tryAcquire("order"))
                .isInstanceOf(RedlockClosedException.class)
                .hasMessageContaining("too late");
    }

    @Test
    void leadershipsMoveOnAtOnceButTheEngineWaitsForALaterCall() throws Exception {
        start();
        RedlockClusterService service = spring.getBean(RedlockClusterService.class);
        LeaderElection own = engine.election("reports", new ElectionListener() {});
        LeaderElection next = other.election("reports", new ElectionListener() {});
        own.start();
        soon().until(own::isLeader);
        next.start();
        CompletableFuture<?> laterCallRuns = new CompletableFuture<>();
        Future<?> queued = executor.submit(() -> laterCallRuns.get());

        Future<?> stop = elsewhere(this::closeSpring);
        soon().until(() -> camel.isStopped() && next.isLeader());
        Future<Boolean> later = elsewhere(() -> service.redlock().use(engine.request("order"), (lease, signal) -> {
            laterCallRuns.complete(null);
            mayEnd.join();
            return true;
        }));
        assertThat(queued).succeedsWithin(PATIENCE);
        assertThat(CompletableFuture.runAsync(() -> {}, engine.callbacks())).succeedsWithin(PATIENCE);
        soon().until(() -> refusesNewCalls() && !stop.isDone());
        assertThat(other.tryAcquire("order")).isEmpty();
        mayEnd.complete(null);

        assertThat(later).succeedsWithin(PATIENCE).isEqualTo(true);
        assertThat(stop).succeedsWithin(PATIENCE);
        assertThat(other.tryAcquire("order")).isPresent();
        assertThatThrownBy(service::redlock).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void theLoopsOfAWorkerAndOfStandbysEnd() throws Exception {
        start();
        assertThat(other.acquire(other.request("taken").autoExtend(true))).isPresent();
        List<Future<?>> loops = List.of(
                loop("free", Duration.ofHours(1)), loop("taken", Duration.ofHours(1)), loop("taken", Duration.ZERO));
        soon().until(() -> engine.leases() == 1 && engine.waiters() > 0);

        assertThat(elsewhere(this::closeSpring)).succeedsWithin(PATIENCE);

        assertThat(loops)
                .allSatisfy(loop -> assertThatThrownBy(loop::get).hasCauseInstanceOf(RedlockClosedException.class));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLoopOverAnAcquiredLeaseEndsAfterTheWholeTimeoutAndStillHasItsLock(boolean hasOwnEngine) throws Exception {
        start("own.engine=" + hasOwnEngine, "spring.lifecycle.timeout-per-shutdown-phase=1s");
        Lease lease = engine.acquire(engine.request("feed").timeout(PATIENCE).autoExtend(true))
                .orElseThrow();
        long began = System.nanoTime();
        Future<Duration> loop = executor.submit(() -> {
            try (lease) {
                soon().until(() -> !lease.isValid());
                assertThat(other.tryAcquire("feed")).isEmpty();
                return Duration.ofNanos(System.nanoTime() - began);
            }
        });

        assertThat(elsewhere(this::closeSpring)).succeedsWithin(PATIENCE);

        assertThat(loop.get()).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
        assertThat(other.tryAcquire("feed")).isPresent();
    }

    @Test
    void aRouteMayAnswerTheLossByClosingSpring() throws Exception {
        start();
        List<String> events = new CopyOnWriteArrayList<>();
        RouteBuilder.addRoutes(
                camel,
                routes -> routes.from("redlock:reports").process(exchange -> {
                    events.add(exchange.getMessage().getBody(String.class));
                    if (events.contains("lost")) {
                        spring.close();
                    }
                }));
        spring.getBean(RedlockClusterService.class).getView("reports");
        soon().until(() -> events.contains("gained"));

        assertThat(elsewhere(this::closeSpring)).succeedsWithin(PATIENCE);

        assertThat(events).contains("lost");
    }

    private Future<?> loop(String lock, Duration timeout) {
        return executor.submit(() -> {
            while (true) {
                try {
                    engine.use(engine.request(lock).ttl(Duration.ofSeconds(2)).timeout(timeout), (lease, signal) -> {
                        soon().until(signal::isAborted);
                        return true;
                    });
                } catch (LeaseLostException triesAgain) {
                    assertThat(triesAgain).hasMessageContaining("stopping");
                } catch (LockTakenException standsBy) {
                    assertThat(timeout).isZero();
                }
            }
        });
    }

    private boolean refusesNewCalls() throws Exception {
        try {
            return engine.use(engine.request("probe"), (lease, signal) -> false);
        } catch (RedlockClosedException tooLate) {
            return true;
        }
    }

    private void start(String... properties) {
        spring = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "camel.cluster.redlock.nodes=" + nodes.addresses(),
                        "camel.main.shutdown-timeout=3600",
                        "spring.main.banner-mode=off",
                        "logging.level.root=warn")
                .properties(properties)
                .run();
        camel = spring.getBean(CamelContext.class);
        engine = spring.getBean(Redlock.class);
        executor = spring.getBean(ThreadPoolTaskExecutor.class);
        soon().until(() -> camel.isStarted() && engine.hasQuorum());
    }

    private boolean closeSpring() {
        spring.close();
        return true;
    }

    private static <T> Future<T> elsewhere(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        new Thread(task).start();
        return task;
    }

    private static Redlock connect(String addresses) {
        return JedisRedlock.connect(JedisOptions.builder().nodes(addresses).build(), RedlockOptions.defaults());
    }
}
