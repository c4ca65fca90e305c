// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.engine.JobRegistry;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import io.camelredlock.core.recipes.JobStatus;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Route;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link ScheduledJob scheduled jobs} behind the {@code oncePerTick} steps of one component, by name. A job whose
 * step stands in a route is <i>watched</i> for ticks that were missed or cut off. If exactly one scheduler leads to the
 * step, such a tick is repeated through that scheduler's route. A job whose name comes from a message is neither
 * watched nor repeated. Thread-safe.
 *
 * <p>A scan finds the jobs of all routes at once. One task for all jobs then starts to watch them, and asks Quartz for
 * their triggers once per ttl. That task calls the application's scheduler and calendars outside this monitor.
 */
public final class TickJobs {

    private static final Logger LOG = LoggerFactory.getLogger(TickJobs.class);
    private static final Duration SCAN_DELAY = Duration.ofMillis(200);

    /**
     * The most unwatched jobs to remember. Forgetting one is safe, because its lock and the record of its ticks are on
     * the nodes.
     */
    private static final int MOST_UNWATCHED = 1_000;

    private final ComponentLocks locks;
    private final Map<String, Watched> watched = new HashMap<>();
    private final Map<String, Job> unwatched = new LinkedHashMap<>();
    private final Map<Object, TickOptions> steps = new HashMap<>();
    final RunningTicks running = new RunningTicks();
    private @Nullable CamelEngine engineOfUpkeep;
    private boolean isUpkeepDue;
    private boolean haveStepsChanged;
    private int scannedRoutes;
    private List<Route> withoutConsumer = List.of();

    /** One job with its helpers. {@code source} is the scheduler whose route a repeated tick enters. */
    record Job(
            CamelEngine engine,
            ScheduledJob recipe,
            @Nullable TickSource source,
            TickNaming times,
            SlotCollisionWarning slots) {}

    private record Watched(Job job, TickOptions step, List<PathToTickStep> ways, AtomicBoolean isStarted) {}

    public TickJobs(ComponentLocks locks) {
        this.locks = locks;
    }

    synchronized void add(TickOptions step, CamelContext context) {
        steps.put(step.settings, step);
        haveStepsChanged = true;
        upkeepSoon(locks.engine(), context);
    }

    synchronized void remove(TickOptions step, CamelContext context) {
        haveStepsChanged |= steps.remove(step.settings, step);
        if (engineOfUpkeep != null) {
            upkeepSoon(engineOfUpkeep, context);
        }
    }

    /**
     * Schedules the search for the jobs in the routes. Camel starts a step before it lists the step's route, so the
     * search has to come later.
     */
    private synchronized void upkeepSoon(CamelEngine engine, CamelContext context) {
        if (!engine.equals(engineOfUpkeep)) {
            engineOfUpkeep = engine;
            isUpkeepDue = false;
            engine.repeat(
                    engine.redlock().options().ttl(),
                    "check the scheduled jobs",
                    () -> engine.runOnRouteThread(() -> upkeepAgain(engine, context)));
        }
        if (!isUpkeepDue) {
            isUpkeepDue = true;
            engine.schedule(SCAN_DELAY, () -> engine.runOnRouteThread(() -> upkeep(engine, context)));
        }
    }

    private synchronized void upkeepAgain(CamelEngine engine, CamelContext context) {
        if (engine.equals(engineOfUpkeep)) {
            upkeepSoon(engine, context);
        }
    }

    private void upkeep(CamelEngine engine, CamelContext context) {
        boolean isStarting =
                context.isStarting() || context.getRouteController().isStartingRoutes();
        try {
            if (!isStarting && context.isStarted()) {
                scanned(engine, context).forEach(this::follow);
            }
        } finally {
            endUpkeep(engine, context, isStarting);
        }
    }

    private synchronized List<Watched> scanned(CamelEngine engine, CamelContext context) {
        if (!engine.equals(engineOfUpkeep)) {
            return List.of();
        }
        scanIfOutdated(engine, context);
        return List.copyOf(watched.values());
    }

    private synchronized void endUpkeep(CamelEngine engine, CamelContext context, boolean wasStarting) {
        isUpkeepDue = false;
        boolean hasWork = haveStepsChanged
                || watched.values().stream().anyMatch(job -> !job.isStarted().get());
        if (wasStarting || (hasWork && context.isStarted())) {
            upkeepAgain(engine, context);
        }
    }

    synchronized Job job(String name, @Nullable Long period, CamelContext context) {
        CamelEngine engine = locks.engine();
        haveStepsChanged |= !engine.equals(engineOfUpkeep);
        if (scanIfOutdated(engine, context)) {
            upkeepSoon(engine, context);
        }
        Watched known = watched.get(name);
        if (known != null) {
            return known.job();
        }
        Job job = unwatched.remove(name);
        if (job == null || !job.engine().equals(engine)) {
            job = create(engine, name, inSlots(Schedule.UNKNOWN, period), null, new TickNaming());
        }
        unwatched.put(name, job);
        if (unwatched.size() > MOST_UNWATCHED) {
            unwatched.remove(unwatched.keySet().iterator().next());
        }
        return job;
    }

    /** Returns the job of this name, if its repeats enter this route. */
    synchronized Optional<ScheduledJob> scheduledBy(String name, @Nullable String routeId) {
        return Optional.ofNullable(watched.get(name))
                .map(Watched::job)
                .filter(job -> job.source() != null
                        && job.source().route().getRouteId().equals(routeId))
                .map(Job::recipe);
    }

    /**
     * Searches the routes for jobs again if they have changed. A route that starts later gets its consumer only then.
     */
    private boolean scanIfOutdated(CamelEngine engine, CamelContext context) {
        if (!haveStepsChanged
                && scannedRoutes == context.getRoutesSize()
                && withoutConsumer.stream().allMatch(route -> route.getConsumer() == null)) {
            return false;
        }
        List<Route> routes = context.getRoutes();
        haveStepsChanged = false;
        scannedRoutes = routes.size();
        withoutConsumer =
                routes.stream().filter(route -> route.getConsumer() == null).toList();
        List<RouteOutline> outlines = routes.stream()
                .map(RouteOutlines.of(context)::find)
                .flatMap(Optional::stream)
                .toList();
        Map<String, TickOptions> inRoutes = new HashMap<>();
        outlines.stream()
                .flatMap(outline -> outline.root().nested().flatMap(OutlineStep::endpoints))
                .flatMap(endpoint -> Stream.ofNullable(steps.get(endpoint)))
                .forEach(step -> inRoutes.put(step.name, step));
        List.copyOf(watched.keySet()).stream()
                .filter(name -> !inRoutes.containsKey(name))
                .forEach(this::unwatch);
        Map<String, List<PathToTickStep>> ways = outlines.stream()
                .flatMap(outline -> PathToTickStep.from(outline, steps).stream())
                .collect(Collectors.groupingBy(way -> way.step().name));
        inRoutes.forEach((name, step) -> {
            List<PathToTickStep> found = ways.getOrDefault(name, List.of());
            Watched known = watched.get(name);
            if (known == null
                    || !known.job().engine().equals(engine)
                    || !inputsOf(known.ways()).equals(inputsOf(found))) {
                replace(engine, step, found);
            }
        });
        return true;
    }

    private static List<?> inputsOf(List<PathToTickStep> ways) {
        return ways.stream().map(PathToTickStep::inputs).toList();
    }

    private void replace(CamelEngine engine, TickOptions any, List<PathToTickStep> ways) {
        PathToTickStep only = ways.size() == 1 ? ways.getFirst() : null;
        TickOptions step = only == null ? any : only.step();
        TickNaming times = new TickNaming();
        Schedule fires = only == null
                ? Schedule.UNKNOWN
                : only.firings().withGapsIf(() -> only.mayFilter() || times.isNamedByRoute());
        unwatch(step.name);
        unwatched.remove(step.name);
        Job job = create(engine, step.name, inSlots(fires, step.period), only == null ? null : only.source(), times);
        step.applyRepeat(job.recipe());
        ways.forEach(way -> way.step().applyRepeat(job.recipe()));
        if (only != null && step.period == null && only.source().skipsWhileBusy()) {
            job.recipe().addListener(event -> {
                if (event == JobStatus.Event.RAN || event == JobStatus.Event.FAILED) {
                    fireSkipped(job, only);
                }
            });
        }
        watched.put(step.name, new Watched(job, step, ways, new AtomicBoolean()));
    }

    /** Fires the latest tick that fell due during the run that has just finished. */
    private static void fireSkipped(Job job, PathToTickStep way) {
        JobStatus status = job.recipe().status();
        Instant now = Instant.ofEpochMilli(job.engine().redlock().ticker().wallMillis());
        if (status.due().filter(due -> !due.isAfter(now)).isPresent()) {
            way.firings()
                    .latest(now)
                    .ifPresent(tick -> job.engine().runOnRouteThread(() -> fire(job, way.source(), tick)));
        }
    }

    private void follow(Watched known) {
        boolean isNew = !known.isStarted().getAndSet(true);
        Job job = known.job();
        TickSource source = job.source();
        long now = job.engine().redlock().ticker().wallMillis();
        TickSource present = source == null ? null : source.refreshed(now);
        if (present != null && !present.equals(source)) {
            reschedule(known, present);
        } else if (isNew) {
            job.recipe()
                    .catchUp(Duration.ofMillis(known.step().catchUp))
                    .watch(source == null ? null : tick -> fire(job, source, tick));
            job.engine().jobs().add(job.recipe(), JobRegistry.ROUTE);
            closeIfReplaced(known);
            warn(known, now);
        }
    }

    private synchronized void reschedule(Watched known, TickSource present) {
        if (known.equals(watched.get(known.step().name))) {
            PathToTickStep way = known.ways().getFirst();
            replace(
                    known.job().engine(),
                    known.step(),
                    List.of(new PathToTickStep(present, way.step(), way.mayFilter(), way.setsTime())));
        }
    }

    private synchronized void closeIfReplaced(Watched known) {
        if (!known.equals(watched.get(known.step().name))) {
            close(known.job());
        }
    }

    private static boolean fire(Job job, TickSource source, Instant tick) {
        JobStatus status = job.recipe().status();
        TickNaming.Repeat label = new TickNaming.Repeat(status.name(), tick.toEpochMilli());
        return source.fire(
                tick,
                status.outcome() == JobStatus.Outcome.UNFINISHED,
                exchange -> TickNaming.REPEAT.set(exchange, label),
                job.engine().routes());
    }

    private static void warn(Watched known, long now) {
        PathToTickStep.warningsOf(known.ways(), known.step().name, known.step().catchUp)
                .forEach(LOG::warn);
        for (PathToTickStep way : known.ways()) {
            Long period = way.step().period;
            TickSource source = way.source();
            if (period != null && source.interval() == 0) {
                known.job().slots().foresee(source.route().getRouteId(), source.schedule(), period, now);
            }
        }
    }

    private static Schedule inSlots(Schedule schedule, @Nullable Long period) {
        return period == null ? schedule : schedule.inSlotsOf(Duration.ofMillis(period));
    }

    private static Job create(
            CamelEngine engine, String name, Schedule schedule, @Nullable TickSource source, TickNaming times) {
        ScheduledJob recipe = new ScheduledJob(engine.redlock(), name, schedule);
        engine.jobs().count(recipe);
        return new Job(engine, recipe, source, times, new SlotCollisionWarning(name));
    }

    private void unwatch(String name) {
        Optional.ofNullable(watched.remove(name)).map(Watched::job).ifPresent(TickJobs::close);
    }

    private static void close(Job job) {
        job.recipe().close();
        job.engine().jobs().remove(job.recipe());
    }

    /** Ends the watching when the component stops. */
    public synchronized void stop() {
        engineOfUpkeep = null;
        List.copyOf(watched.keySet()).forEach(this::unwatch);
        unwatched.clear();
    }
}
