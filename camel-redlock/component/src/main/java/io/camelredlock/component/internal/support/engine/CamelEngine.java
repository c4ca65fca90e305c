// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.engine;

import io.camelredlock.component.internal.support.camel.Contexts;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import io.camelredlock.component.internal.support.options.EmbeddedRedis;
import io.camelredlock.component.internal.support.options.EngineOptions;
import io.camelredlock.component.internal.support.options.PresetOptions;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.spi.Metrics;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.camel.CamelContextAware;
import org.apache.camel.spi.ExecutorServiceManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An engine with its thread pools, shared by all namespaces.
 *
 * <p>Listeners, event notifiers, probes, watches and routes each have their own pool: they may block, which must not
 * delay extensions, callbacks or each other. The application's code never runs on the one timer thread.
 *
 * <p>The pools are not Camel's, because those give their threads the values of whoever starts them.
 */
public final class CamelEngine {

    public static final int ROUTE_THREADS = 32;

    private static final Logger LOG = LoggerFactory.getLogger(CamelEngine.class);
    private static final int CALLBACK_THREADS = 4;
    private static final int LISTENER_THREADS = 32;
    private static final int PROBE_THREADS = 4;
    private static final int MOST_WATCH_THREADS = 32;
    private static final Duration STALL = Duration.ofSeconds(1);

    private final ExecutorServiceManager threads;
    private final List<ExecutorService> pools = new ArrayList<>();
    private final FeatureCounters counters = new FeatureCounters();
    private final JobRegistry jobs = new JobRegistry(counters);
    private final Executor listeners;
    private final Executor events;
    private final Executor routes;
    private final Executor probes;
    private final Executor watches;
    private final ScheduledExecutorService timers;
    private final ExecutorService callbacks;
    private final Optional<EmbeddedRedis> embedded;
    private final Redlock redlock;
    private final GracefulStop stop;
    private volatile boolean usedByJavaCode;
    private volatile boolean closed;

    public CamelEngine(CamelContextAware owner, EngineOptions options, Metrics metrics) {
        stop = GracefulStop.prepare(Contexts.of(owner));
        embedded = options.embedded();
        JedisOptions connection = embedded.map(EmbeddedRedis::start).orElse(options.connection());
        threads = Contexts.of(owner).getExecutorServiceManager();
        timers = timer();
        pools.add(timers);
        listeners = executor("RedlockListeners", LISTENER_THREADS, LISTENER_THREADS);
        events = executor("RedlockEvents", 1, 1);
        watches = executor("RedlockWatches", PROBE_THREADS, MOST_WATCH_THREADS);
        routes = executor("RedlockRoutes", ROUTE_THREADS, Integer.MAX_VALUE);
        probes = executor("RedlockProbes", PROBE_THREADS, Integer.MAX_VALUE);
        callbacks = callbackPool();
        try {
            redlock = JedisRedlock.connect(connection, options.rules(), named("RedlockNode"), callbacks, metrics);
        } catch (IllegalArgumentException refusal) {
            throw PresetOptions.explain(refusal, options.presetNote());
        }
        RouteStopState.useClock(Contexts.of(owner), redlock.ticker());
    }

    private ScheduledExecutorService timer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, named("RedlockTimers"));
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    /** This pool outlasts the others, because the engine may serve Java code after Camel has stopped. */
    private ExecutorService callbackPool() {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                CALLBACK_THREADS,
                CALLBACK_THREADS,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                named("RedlockCallbacks"));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private Executor executor(String name, int usual, int max) {
        ExecutorService pool = Executors.newCachedThreadPool(named(name));
        pools.add(pool);
        return new GrowingExecutor(usual, max, pool, check -> schedule(STALL, check));
    }

    private ThreadFactory named(String name) {
        return new PlatformThreads(threads, name);
    }

    public Redlock redlock() {
        return redlock;
    }

    /**
     * Returns the engine as the application's code gets it. Only such code can need the engine after Camel has stopped.
     */
    public Redlock forJavaCode() {
        usedByJavaCode = true;
        return redlock;
    }

    /** Returns this engine while Spring closes the application and its executors still need locks; otherwise empty. */
    public Optional<Redlock> whileSpringCloses() {
        return closed ? Optional.empty() : stop.endOfSpring().map(_ -> forJavaCode());
    }

    public GracefulStop stop() {
        return stop;
    }

    public String memberId() {
        return redlock.options().memberId();
    }

    public JobRegistry jobs() {
        return jobs;
    }

    public FeatureCounters counters() {
        return counters;
    }

    public Executor listeners() {
        return listeners;
    }

    /** The executor for Camel's event notifiers. It runs one task at a time, in order. */
    public Executor events() {
        return events;
    }

    /** The threads on which routes resume after a step has freed its own. A route may block them. */
    public Executor routes() {
        return routes;
    }

    /**
     * Runs the task on a route thread. A closed engine runs it here, because an exchange that never ends delays the
     * stop.
     */
    public void runOnRouteThread(Runnable task) {
        try {
            routes.execute(task);
        } catch (RejectedExecutionException closed) {
            task.run();
        }
    }

    /**
     * Runs a task that asks consumers or repositories for their state, which may block, unless the engine is closed.
     */
    public void probe(Runnable task) {
        try {
            probes.execute(task);
        } catch (RejectedExecutionException closed) {
            LOG.debug("Probe not started: the engine is closed");
        }
    }

    /**
     * Like {@link #probe}, for a task that recurs and may be slow each time. No drain queues behind such tasks, so
     * their threads can have a limit.
     */
    public void watch(Runnable task) {
        try {
            watches.execute(task);
        } catch (RejectedExecutionException closed) {
            LOG.debug("Watch not started: the engine is closed");
        }
    }

    public ScheduledExecutorService timers() {
        return timers;
    }

    /** Runs the task once on the timer thread, unless the engine is closed. */
    @SuppressWarnings("FutureReturnValueIgnored") // the task logs its own failure
    public void schedule(Duration delay, Runnable task) {
        try {
            timers.schedule(logged(task, "A scheduled task failed"), delay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            LOG.debug("Task not scheduled: the engine is closed");
        }
    }

    /** Runs the task on the timer thread until the engine closes, also after the task has failed. */
    @SuppressWarnings("FutureReturnValueIgnored") // the task logs its own failure
    public void repeat(Duration period, String action, Runnable task) {
        Runnable logged = logged(task, "Failed to " + action + "; retrying in " + period.toMillis() + " ms");
        timers.scheduleWithFixedDelay(logged, period.toMillis(), period.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static Runnable logged(Runnable task, String failure) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | Error unexpected) {
                LOG.warn(failure, unexpected);
            }
        };
    }

    /** Ends the pools, and closes the engine when the {@link GracefulStop} says so. */
    public void close() {
        stop.close(redlock, jobs, () -> usedByJavaCode, () -> {
            closed = true;
            redlock.close();
            callbacks.shutdown();
            embedded.ifPresent(EmbeddedRedis::stop);
        });
        pools.forEach(ExecutorService::shutdown);
    }
}
