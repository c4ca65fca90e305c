// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.engine;

import io.camelredlock.component.internal.support.camel.ContextPlugins;
import io.camelredlock.component.internal.support.options.ContextProperties;
import io.camelredlock.component.internal.support.options.Durations;
import io.camelredlock.core.Redlock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.ShutdownStrategy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the graceful stop of one Camel context. Work that would finish without us must finish, no lease may be
 * freed while its work runs, and the stop should take hardly longer than the work. Thread-safe.
 *
 * <p>This is the order. Steps 1 and 6 happen only when Spring closes the application.
 *
 * <ol>
 *   <li>Spring finishes HTTP requests and message listeners, and the starter lets scheduled methods finish.
 *   <li>{@link #beforeRoutes}: the member steps down, and closes the input of its {@code master:} routes. Routes from
 *       {@code redlock:} hear of the loss when those have finished, or after one ttl, while Camel still runs them and
 *       their targets. That wait is not part of the timeout below, which must leave them time to answer.
 *   <li>Camel drains and stops its routes, and so waits for the locked calls that their steps make.
 *   <li>Meanwhile each namespace, as soon as its own routes have drained, tells the application's listeners, and
 *       releases its lease when they have returned. {@link #afterRoutes} waits for the last of them. No later step
 *       delays a hand-over.
 *   <li>{@link #close}: the signals of the locked calls fire, and the stop waits for the calls that run at that moment.
 *   <li>Spring stops its executors and destroys its beans. Their calls still get their locks, and the stop then waits
 *       for them. A loop over a lease from {@code acquire} ends one whole timeout after step 5 began.
 *   <li>The engine closes. A lease whose call still runs is left to expire.
 * </ol>
 *
 * <p>The waits of all these methods and of all engines use up one timeout: Camel's, or Spring's if the application has
 * set a shorter one. They skip a thread that the stop itself blocks, and {@link StoppedRouteSendRefusal} keeps a send
 * from blocking one.
 *
 * <p>An engine that the application declares as a Spring bean belongs to no Camel context. The starter's {@code
 * EngineBeanStop} carries out steps 5 to 7 for it, so a change to those steps belongs there too.
 */
public final class GracefulStop {

    /** Gives up the leaderships of a cluster service, in the steps of the stop. */
    public interface Leaderships {

        /** Returns the listeners and routes that must return before Camel stops its routes. */
        List<CallAwaitedAtStop> stepDown();

        /**
         * Tells the listeners that have not heard of the loss yet, and returns those of the leases that are still held.
         */
        List<CallAwaitedAtStop> tellListeners();

        /** Releases each lease whose work has ended, and leaves the others to expire. */
        void release();
    }

    /**
     * The name of a future that the starter binds when Spring begins to close. It completes when the beans are
     * destroyed.
     */
    private static final String END_OF_SPRING = "camelRedlockEndOfSpring";

    private static final String SPRING_TIMEOUT = "spring.lifecycle.timeout-per-shutdown-phase";
    private static final Logger LOG = LoggerFactory.getLogger(GracefulStop.class);
    private static final Duration SILENT = Duration.ofSeconds(1);
    private static final Duration NEXT_LOOK = Duration.ofMillis(10);

    private final CamelContext context;
    private final StoppedRouteSendRefusal stoppedRoutes = new StoppedRouteSendRefusal();
    private final AtomicLong spentNanos = new AtomicLong();
    private volatile Optional<Duration> springTimeout = Optional.empty();
    private volatile @Nullable CompletableFuture<?> endOfSpring;

    private GracefulStop(CamelContext context) {
        this.context = context;
    }

    /** Returns the stop of the context, with its whole timeout. Call it when an engine opens. */
    static GracefulStop prepare(CamelContext context) {
        GracefulStop stop = of(context);
        // Read the setting now, because a stopping context may no longer resolve it.
        stop.springTimeout = ContextProperties.find(context, SPRING_TIMEOUT)
                .filter(text -> !text.isBlank())
                .map(text -> Durations.parseForeign(SPRING_TIMEOUT, text));
        stop.spentNanos.set(0);
        return stop;
    }

    private static GracefulStop of(CamelContext context) {
        return ContextPlugins.once(
                context,
                GracefulStop.class,
                () -> new GracefulStop(context),
                stop -> context.addLifecycleStrategy(stop.stoppedRoutes));
    }

    /**
     * Gives up the leaderships before Camel stops its routes (step 2 of the order above). Camel has not taken the lock
     * of its context yet, so a listener or route may still stop routes.
     */
    public void beforeRoutes(Leaderships leaderships, Redlock engine) {
        List<CallAwaitedAtStop> calls = leaderships.stepDown();
        spend(engine, timeout(), left -> await(calls, engine, left));
    }

    /**
     * Waits for the last listeners and releases the remaining leaderships (the end of step 4 of the order above). A
     * service that shuts down in a running context begins here.
     */
    public void afterRoutes(Leaderships leaderships, Redlock engine) {
        List<CallAwaitedAtStop> calls = leaderships.tellListeners();
        if (calls.stream().anyMatch(CallAwaitedAtStop::holdsStopUp)) {
            stoppedRoutes.refuseSendsDuring(
                    context, () -> spend(engine, timeoutAfterRoutes(), left -> await(calls, engine, left)));
        }
        leaderships.release();
    }

    /**
     * Waits for the calls that hold locks, and closes the engine (steps 5 to 7 of the order above). While a scheduled
     * job keeps the engine open, this is put off, and runs on the thread that ends the job.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the engine logs what it cannot release
    void close(Redlock engine, JobRegistry jobs, BooleanSupplier isUsedByJavaCode, Runnable disconnect) {
        Duration timeout = timeoutAfterRoutes();
        Duration wholeTimeout = timeout();
        Optional<CompletableFuture<?>> laterEnd = endOfSpring().filter(_ -> isUsedByJavaCode.getAsBoolean());
        Runnable finish = () -> {
            awaitCalls(engine, isUsedByJavaCode, timeout, engine.threadLocks()::drain);
            disconnect.run();
        };
        jobs.whenUnneeded(() -> laterEnd.filter(end -> !end.isDone())
                .ifPresentOrElse(
                        end -> {
                            engine.threadLocks().endLoopsAfter(wholeTimeout);
                            awaitCalls(engine, isUsedByJavaCode, timeout, engine.threadLocks()::beginStop);
                            end.whenComplete((_, _) -> finish.run());
                        },
                        finish));
        if (context.isStarted() || context.isSuspended()) {
            spentNanos.set(0); // only one engine has closed, and the stop of the context is yet to come
        }
    }

    /**
     * Returns the future that completes when Spring has destroyed its beans; empty unless Spring is closing the
     * application. It keeps the answer, because a stopped context forgets its registry.
     */
    Optional<CompletableFuture<?>> endOfSpring() {
        if (endOfSpring == null && context.isStopping()) {
            endOfSpring = context.getRegistry().lookupByNameAndType(END_OF_SPRING, CompletableFuture.class);
        }
        return Optional.ofNullable(endOfSpring);
    }

    private void awaitCalls(
            Redlock engine, BooleanSupplier isUsedByJavaCode, Duration timeout, Consumer<Duration> wait) {
        if (isUsedByJavaCode.getAsBoolean()) {
            stoppedRoutes.refuseSendsDuring(context, () -> spend(engine, timeout, wait));
        } else {
            spend(engine, timeout, wait);
        }
    }

    private Duration timeout() {
        Duration ofCamel = shutdownTimeout(context);
        return Collections.min(List.of(ofCamel, springTimeout.orElse(ofCamel)));
    }

    /**
     * Returns the timeout for our waits after Camel has stopped its routes. It is zero if those have used up Camel's
     * timeout.
     */
    private Duration timeoutAfterRoutes() {
        return context.getShutdownStrategy().isTimeoutOccurred() ? Duration.ZERO : timeout();
    }

    private void spend(Redlock engine, Duration timeout, Consumer<Duration> wait) {
        long began = engine.ticker().nanos();
        wait.accept(timeout.minusNanos(spentNanos.get()));
        spentNanos.addAndGet(engine.ticker().nanos() - began);
    }

    /**
     * Waits for the application's code until the timeout. It polls, because no event tells that the stop itself has
     * blocked a thread.
     */
    private static void await(List<CallAwaitedAtStop> calls, Redlock engine, Duration timeout) {
        long began = engine.ticker().nanos();
        for (CallAwaitedAtStop call : calls) {
            boolean logged = false;
            while (call.holdsStopUp() && !Thread.currentThread().isInterrupted()) {
                Duration waited = Duration.ofNanos(engine.ticker().nanos() - began);
                if (waited.compareTo(timeout) >= 0) {
                    break;
                }
                if (!logged && waited.compareTo(SILENT) >= 0) {
                    logged = true;
                    LOG.info(
                            "The stop waits up to {} ms more for {} to return.",
                            timeout.minus(waited).toMillis(),
                            call.name());
                }
                LockSupport.parkNanos(NEXT_LOOK.toNanos());
            }
        }
    }

    /** Returns the time for which Camel waits for the exchanges of a route that stops. */
    public static Duration shutdownTimeout(CamelContext context) {
        ShutdownStrategy shutdown = context.getShutdownStrategy();
        return Duration.ofMillis(shutdown.getTimeUnit().toMillis(shutdown.getTimeout()));
    }
}
