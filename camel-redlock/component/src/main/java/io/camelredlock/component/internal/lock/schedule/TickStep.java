// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockOperation;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.exchange.completion.WorkEnd;
import io.camelredlock.component.internal.exchange.completion.WorkOutcome;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.LockPurpose;
import io.camelredlock.component.internal.exchange.source.LockFailures;
import io.camelredlock.component.internal.exchange.work.OpenWork;
import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.component.internal.lock.common.ExchangeResumer;
import io.camelredlock.component.internal.lock.common.LockRules;
import io.camelredlock.component.internal.lock.common.LockStepParameters;
import io.camelredlock.component.internal.lock.common.ResultHeaders;
import io.camelredlock.component.internal.lock.common.StepResult;
import io.camelredlock.component.internal.lock.operations.EndpointStep;
import io.camelredlock.component.internal.lock.operations.LockOperations;
import io.camelredlock.component.internal.support.camel.Contexts;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.engine.FeatureCounters;
import io.camelredlock.core.Holder;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.recipes.JobRun;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.jspecify.annotations.Nullable;

/**
 * The step {@code oncePerTick}, which adapts {@link ScheduledJob}: the exchange continues on the member that runs the
 * tick, and ends on the others.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a run logs what it cannot write
public final class TickStep implements EndpointStep {

    private static final Duration STOP_CHECK = Duration.ofMillis(500);

    private final TickOptions options;
    private final ComponentLocks locks;
    private final TickJobs jobs;
    private final Set<JobRun> running = ConcurrentHashMap.newKeySet();
    private @Nullable Unscheduled unscheduled;

    private record Unscheduled(CamelEngine engine, ScheduledJob job) {}

    public TickStep(TickOptions options, ComponentLocks locks, TickJobs jobs) {
        this.options = options;
        this.locks = locks;
        this.jobs = jobs;
    }

    @Override
    public void start(CamelContext context, @Nullable String resource) {
        QuartzThreadRelease.addTo(context);
        if (resource != null) {
            locks.engine().jobs().prepare(resource);
            jobs.add(options, context);
        }
    }

    /**
     * Tells the other members that the running ticks may be cut off. The engine may close before the exchanges of a
     * forced stop have ended, so this cannot wait for those.
     */
    public void stop(CamelContext context) {
        running.forEach(run -> Waiting.on(run.announceStop()));
        jobs.remove(options, context);
    }

    @Override
    public StepResult.Pending begin(LockOperations operations, LockStepParameters call, Exchange exchange) {
        if (call.operation() != RedlockOperation.oncePerTick) {
            throw LockRules.tickByHeader();
        }
        if (call.resources().size() != 1) {
            throw new IllegalArgumentException(
                    "oncePerTick takes one resource, not " + SafeText.line(call.resources()));
        }
        return operations.reenterOr(call, exchange, () -> await(call, exchange));
    }

    private StepResult.Pending await(LockStepParameters call, Exchange exchange) {
        String resource = call.resources().getFirst();
        TickJobs.Job job = jobs.job(resource, options.period, exchange.getContext());
        options.applyRepeat(job.recipe());
        Route from = exchange.getFromRouteId() == null ? null : Contexts.fromRouteOf(exchange);
        boolean isScheduled = job.source() != null && job.source().route().equals(from);
        TickSource source = (isScheduled ? Optional.ofNullable(job.source()) : TickSource.of(from))
                .map(known -> known.at(exchange))
                .orElse(null);
        long time = job.times().of(exchange, resource, options.period, source);
        if (options.period != null && job.slots().checkFiring(exchange, source, options.period)) {
            job.engine().counters().count(FeatureCounters.Event.TICK_DROPPED, resource);
        }
        List<String> kept = jobs.running.keptBy(OpenWork.dependent(exchange), resource);
        CompletableFuture<Optional<JobRun>> turn =
                askForTurn(job, Instant.ofEpochMilli(time), call, exchange, isScheduled, kept);
        TickStopRules routes = new TickStopRules(exchange, from);
        QuartzThreadRelease.release(exchange);
        atStop(job.engine(), routes::endWait, turn::isDone, () -> turn.complete(Optional.empty()));
        return new StepResult.Pending(
                turn.exceptionallyCompose(failure -> explain(failure, job.engine(), resource, kept))
                        .handle((run, failure) -> resumed -> {
                            resumed.getMessage().setHeader(RedlockConstants.TICK, time);
                            if (failure == null && run.isPresent()) {
                                hold(resumed, job, run.get(), routes);
                            } else {
                                end(resumed, resource, failure);
                            }
                        }),
                () -> {
                    turn.complete(Optional.empty());
                    turn.thenAccept(late -> late.ifPresent(run -> run.giveBack().thenRun(run.lease()::releaseAsync)));
                });
    }

    private CompletableFuture<Optional<JobRun>> askForTurn(
            TickJobs.Job job,
            Instant tick,
            LockStepParameters call,
            Exchange exchange,
            boolean isScheduled,
            List<String> kept) {
        String resource = call.resources().getFirst();
        WorkEnd.Dependent dependent = OpenWork.dependent(exchange);
        if (jobs.running.reuseOrEndKept(dependent, resource, tick)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        CamelEngine engine = job.engine();
        LeaseRequest request =
                jobs.running.asHeir(call.request(engine.redlock(), options.settings), resource, exchange, isScheduled);
        if (!kept.isEmpty()) { // The other member may be waiting for one of those, so this wait needs an end.
            Duration timeout = call.timeout() != null
                    ? call.timeout()
                    : engine.redlock().options().timeout();
            request = request.timeout(engine.redlock().threadLocks().shortenAtRandom(timeout));
        }
        return resource.equals(options.name)
                ? job.recipe().begin(tick, request, isScheduled)
                : job.recipe().beginAsPartOf(jobOfUri(engine, exchange), tick, request, isScheduled);
    }

    /**
     * Returns the job whose pause also skips the ticks of computed names. It has a schedule only if {@code runAgain}
     * would start the route of this exchange, because the log must warn of any other skipped tick.
     */
    private ScheduledJob jobOfUri(CamelEngine engine, Exchange exchange) {
        return jobs.scheduledBy(options.name, exchange.getFromRouteId()).orElseGet(() -> unscheduledOn(engine));
    }

    private synchronized ScheduledJob unscheduledOn(CamelEngine engine) {
        if (unscheduled == null || !unscheduled.engine().equals(engine)) {
            unscheduled = new Unscheduled(engine, new ScheduledJob(engine.redlock(), options.name, Schedule.UNKNOWN));
        }
        return unscheduled.job();
    }

    private void hold(Exchange exchange, TickJobs.Job job, JobRun run, TickStopRules routes) {
        running.add(run);
        // Tell the other members early that this run is no crash, because a platform may kill the process before
        // Camel's shutdown timeout has passed.
        atStop(
                job.engine(),
                routes::areStopping,
                () -> !running.contains(run) || LeaseWatch.of(run.lease()).hasEnded(),
                run::announceStop);
        String resource = run.job();
        LockPurpose purpose =
                new LockPurpose(LockPurpose.Kind.TICK, List.of(resource), run.patience(routes::areStopping));
        Hold lock = locks.hold(exchange, run.lease(), purpose, options.settings);
        WorkEnd work = OpenWork.ofTick(lock, exchange, (outcome, failure) -> {
            boolean cutShort = lock.isCutShort() || (outcome != WorkOutcome.DONE && mayBeOfOutage(lock, failure));
            boolean isStopped = routes.haveCutOff(outcome, failure);
            if (isStopped && lock.hasLostLease()) {
                run.abandon(); // A forced stop may end the exchange while a step still works on another thread.
            }
            CompletionStage<Void> written = isStopped
                    ? run.cutOff("Camel stopped its route before the work had ended")
                    : complete(run, outcome, failure, cutShort);
            Waiting.on(written);
            running.remove(run);
            jobs.running.remove(resource, run);
        });
        jobs.running.add(resource, run, work, lock::isCutShort);
        run.keepOthersOut();
    }

    /** Whether an outage may have failed the work. The tick may have outlasted it, and an inner lock may not. */
    private static boolean mayBeOfOutage(Hold tick, @Nullable Throwable failure) {
        return tick.watch().isInDoubt()
                || tick.hasLostLease()
                || (tick.watch().hasMetOutage() && LockFailures.include(failure));
    }

    /**
     * Asks the nodes for the holder after a timeout, because the status of the job names only a member that has begun a
     * run.
     */
    private CompletionStage<Optional<JobRun>> explain(
            Throwable failure, CamelEngine engine, String resource, List<String> kept) {
        if (!(failure instanceof TimeoutException)) {
            return CompletableFuture.failedStage(failure);
        }
        if (!options.settings.isFailIfNotAcquired()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return engine.redlock()
                .inspectAsync(resource)
                .exceptionally(_ -> Optional.empty())
                .thenCompose(holder -> CompletableFuture.failedStage(new LockNotAcquiredException(
                        List.of(resource), Optional.empty(), holder.map(Holder::memberId), kept)));
    }

    private static void end(Exchange exchange, String resource, @Nullable Throwable failure) throws Exception {
        ResultHeaders.notAcquired(exchange, List.of(resource));
        if (failure != null) {
            throw ExchangeResumer.cause(failure);
        }
        exchange.setRouteStop(true);
    }

    private static CompletionStage<Void> complete(
            JobRun run, WorkOutcome outcome, @Nullable Throwable failure, boolean cutShort) {
        if (cutShort) {
            return run.cutOff("this member lost the lock");
        }
        return outcome == WorkOutcome.DONE
                ? run.succeed()
                : run.fail(failure == null ? "the route rolled it back" : failure.toString());
    }

    /**
     * Runs the action when the route stops. Camel lets a stopping route wait for its exchanges, and a tick may wait for
     * hours. Camel has no event between the stop of the consumer and that wait, so this polls.
     */
    private static void atStop(CamelEngine engine, BooleanSupplier stopping, BooleanSupplier over, Runnable action) {
        engine.schedule(STOP_CHECK, () -> {
            if (over.getAsBoolean()) {
                return;
            }
            if (stopping.getAsBoolean()) {
                engine.runOnRouteThread(action);
            } else {
                atStop(engine, stopping, over, action);
            }
        });
    }
}
