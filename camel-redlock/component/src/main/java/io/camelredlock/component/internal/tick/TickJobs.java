// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.tick;

import io.camelredlock.component.internal.engine.CamelEngine;
import io.camelredlock.component.internal.engine.Jobs;
import io.camelredlock.component.internal.lock.ComponentLocks;
import io.camelredlock.component.internal.monitor.SafeText;
import io.camelredlock.component.internal.routes.RouteCalls;
import io.camelredlock.component.internal.routes.TickSource;
import io.camelredlock.core.recipes.JobStatus;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.CamelContext;
import org.apache.camel.Route;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The jobs of one component, by name. A job whose step stands in a route is watched, and repeated through that route if
 * it is the job's only scheduler. A name that comes from a message has neither. Thread-safe.
 *
 * <p>A scan finds the jobs of all routes at once. One task for all jobs then starts to watch them, and asks Quartz for
 * their triggers once per ttl. That task calls the application's scheduler and calendars outside this monitor.
 */
public final class TickJobs {

    private static final Logger LOG = LoggerFactory.getLogger(TickJobs.class);
    private static final Duration SCAN_DELAY = Duration.ofMillis(200);

    /** Forgetting a job is safe, because its lock and its marks are on the nodes. */
    private static final int MOST_UNWATCHED = 1_000;

    private final ComponentLocks locks;
    private final Map<String, Watched> watched = new HashMap<>();
    private final Map<String, Job> unwatched = new LinkedHashMap<>();
    private final Map<Object, TickStep> steps = new HashMap<>();
    private final RouteCalls calls = new RouteCalls();
    private final RunningTicks running = new RunningTicks();
    private @Nullable CamelEngine engineOfUpkeep;
    private boolean isUpkeepDue;
    private boolean haveStepsChanged;
    private int scannedRoutes;
    private List<Route> withoutConsumer = List.of();

    /** {@code source} is the scheduler that a repeat enters. */
    record Job(
            CamelEngine engine,
            ScheduledJob recipe,
            @Nullable TickSource source,
            TickTime times,
            SharedSlots slots) {

        @Nullable
        Route route() {
            return source == null ? null : source.route();
        }
    }

    /** The way from a scheduler to a step. */
    private record Way(TickSource source, RouteCalls.Path path, TickStep step) {

        Schedule firings() {
            return path.setsTime() && step.period() == null ? Schedule.UNKNOWN : source.schedule();
        }

        boolean lacksTime() {
            return step.period() == null && !path.setsTime() && !source.isKnown() && source.quartz() == null;
        }
    }

    /** The inputs of a job's schedule. A step that only starts again leaves them equal. */
    private record Plan(
            Route scheduler, RouteCalls.Path path, @Nullable Long period, long catchUp) {}

    private record Watched(Job job, TickStep step, List<Way> ways, AtomicBoolean isStarted) {}

    public TickJobs(ComponentLocks locks) {
        this.locks = locks;
    }

    RunningTicks running() {
        return running;
    }

    synchronized void add(TickStep step, CamelContext context) {
        steps.put(step.settings(), step);
        haveStepsChanged = true;
        upkeepSoon(locks.engine(), context);
    }

    synchronized void remove(TickStep step, CamelContext context) {
        haveStepsChanged |= steps.remove(step.settings(), step);
        if (engineOfUpkeep != null) {
            upkeepSoon(engineOfUpkeep, context);
        }
    }

    /** Camel starts a step before it lists the step's route, so the scan has to come later. */
    private synchronized void upkeepSoon(CamelEngine engine, CamelContext context) {
        if (!engine.equals(engineOfUpkeep)) {
            engineOfUpkeep = engine;
            isUpkeepDue = false;
            engine.repeat(
                    engine.redlock().options().ttl(),
                    "check the scheduled jobs",
                    () -> offTimer(engine, () -> upkeepAgain(engine, context)));
        }
        if (!isUpkeepDue) {
            isUpkeepDue = true;
            engine.schedule(SCAN_DELAY, () -> offTimer(engine, () -> upkeep(engine, context)));
        }
    }

    private synchronized void upkeepAgain(CamelEngine engine, CamelContext context) {
        if (engine.equals(engineOfUpkeep)) {
            upkeepSoon(engine, context);
        }
    }

    /** Runs the task on a thread that may block. After the engine has closed, the timer has nothing else to do. */
    static void offTimer(CamelEngine engine, Runnable task) {
        try {
            engine.routes().execute(task);
        } catch (RejectedExecutionException closed) {
            task.run();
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
            job = create(engine, name, inSlots(Schedule.UNKNOWN, period), null, new TickTime());
        }
        unwatched.put(name, job);
        if (unwatched.size() > MOST_UNWATCHED) {
            unwatched.remove(unwatched.keySet().iterator().next());
        }
        return job;
    }

    /** A route that starts later gets its consumer only then. */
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
        calls.update(routes);
        Map<String, TickStep> inRoutes = new HashMap<>();
        calls.all().map(steps::get).filter(Objects::nonNull).forEach(step -> inRoutes.put(step.name(), step));
        List.copyOf(watched.keySet()).stream()
                .filter(name -> !inRoutes.containsKey(name))
                .forEach(this::unwatch);
        Map<String, List<Way>> ways = waysByJob(routes);
        inRoutes.forEach((name, step) -> {
            List<Way> found = ways.getOrDefault(name, List.of());
            Watched known = watched.get(name);
            if (known == null
                    || !known.job().engine().equals(engine)
                    || !plansOf(known.ways()).equals(plansOf(found))) {
                replace(engine, step, found);
            }
        });
        return true;
    }

    private Map<String, List<Way>> waysByJob(List<Route> routes) {
        Map<String, List<Way>> ways = new HashMap<>();
        for (TickSource source :
                routes.stream().flatMap(route -> TickSource.of(route).stream()).toList()) {
            Set<String> reached = new HashSet<>();
            calls.from(source.route()).forEach((endpoint, path) -> {
                TickStep step = steps.get(endpoint);
                if (step != null && reached.add(step.name())) {
                    ways.computeIfAbsent(step.name(), name -> new ArrayList<>()).add(new Way(source, path, step));
                }
            });
        }
        return ways;
    }

    private static List<Plan> plansOf(List<Way> ways) {
        return ways.stream()
                .map(way -> new Plan(
                        way.source().route(),
                        way.path(),
                        way.step().period(),
                        way.step().catchUp()))
                .toList();
    }

    private void replace(CamelEngine engine, TickStep any, List<Way> ways) {
        Way only = ways.size() == 1 ? ways.get(0) : null;
        TickStep step = only == null ? any : only.step();
        TickTime times = new TickTime();
        Schedule fires = only == null
                ? Schedule.UNKNOWN
                : only.firings().withGapsIf(() -> only.path().mayFilter() || times.isNamedByRoute());
        unwatch(step.name());
        unwatched.remove(step.name());
        Job job =
                create(engine, step.name(), inSlots(fires, step.period()), only == null ? null : only.source(), times);
        if (only != null && step.period() == null && only.source().skipsWhileBusy()) {
            job.recipe().addListener(event -> {
                if (event == JobStatus.Event.RAN || event == JobStatus.Event.FAILED) {
                    fireSkipped(job, only);
                }
            });
        }
        watched.put(step.name(), new Watched(job, step, ways, new AtomicBoolean()));
    }

    /** Fires the latest tick that fell due during the run that has just finished. */
    private static void fireSkipped(Job job, Way way) {
        JobStatus status = job.recipe().status();
        Instant now = Instant.ofEpochMilli(job.engine().redlock().ticker().wallMillis());
        if (status.due().filter(due -> !due.isAfter(now)).isPresent()) {
            way.firings().latest(now).ifPresent(tick -> offTimer(job.engine(), () -> fire(job, way.source(), tick)));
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
                    .catchUp(Duration.ofMillis(known.step().catchUp()))
                    .watch(source == null ? null : tick -> fire(job, source, tick));
            job.engine().counters().jobs().add(job.recipe(), Jobs.ROUTE);
            closeIfReplaced(known);
            warn(known, now);
        }
    }

    private synchronized void reschedule(Watched known, TickSource present) {
        if (known.equals(watched.get(known.step().name()))) {
            replace(
                    known.job().engine(),
                    known.step(),
                    List.of(new Way(present, known.ways().get(0).path(), known.step())));
        }
    }

    private synchronized void closeIfReplaced(Watched known) {
        if (!known.equals(watched.get(known.step().name()))) {
            close(known.job());
        }
    }

    private static boolean fire(Job job, TickSource source, Instant tick) {
        JobStatus status = job.recipe().status();
        TickTime.Repeat label = new TickTime.Repeat(status.name(), tick.toEpochMilli());
        return source.fire(
                tick,
                status.outcome() == JobStatus.Outcome.UNFINISHED,
                exchange -> TickTime.REPEAT.set(exchange, label),
                job.engine().routes());
    }

    /** It only warns, because the route may set the header in code, and may fire twice per slot on purpose. */
    private static void warn(Watched known, long now) {
        for (Way way : known.ways()) {
            Long period = way.step().period();
            if (way.lacksTime()) {
                LOG.warn(
                        "Route {} uses oncePerTick, but its consumer has no schedule. Each tick will fail unless"
                                + " the route sets the header scheduledFireTime. {}",
                        way.source().route().getRouteId(),
                        TickTime.ADVICE);
            } else if (period != null && way.source().interval() == 0) {
                known.job()
                        .slots()
                        .foresee(way.source().route().getRouteId(), way.source().schedule(), period, now);
            }
        }
        if (known.step().catchUp() > 0
                && (known.ways().size() != 1 || known.ways().get(0).firings().equals(Schedule.UNKNOWN))) {
            LOG.warn(
                    "catchUp has no effect on the job {}: it needs exactly one route that starts with a repeating"
                            + " scheduler and leaves the header scheduledFireTime alone",
                    SafeText.quoted(known.step().name()));
        }
    }

    private static Schedule inSlots(Schedule schedule, @Nullable Long period) {
        return period == null ? schedule : schedule.inSlotsOf(Duration.ofMillis(period));
    }

    private static Job create(
            CamelEngine engine, String name, Schedule schedule, @Nullable TickSource source, TickTime times) {
        ScheduledJob recipe = new ScheduledJob(engine.redlock(), name, schedule);
        engine.counters().jobs().count(recipe);
        return new Job(engine, recipe, source, times, new SharedSlots(name));
    }

    private void unwatch(String name) {
        Optional.ofNullable(watched.remove(name)).map(Watched::job).ifPresent(TickJobs::close);
    }

    private static void close(Job job) {
        job.recipe().close();
        job.engine().counters().jobs().remove(job.recipe());
    }

    /** Ends the watching when the component stops. */
    public synchronized void stop() {
        engineOfUpkeep = null;
        List.copyOf(watched.keySet()).forEach(this::unwatch);
        unwatched.clear();
        calls.update(List.of());
    }
}
