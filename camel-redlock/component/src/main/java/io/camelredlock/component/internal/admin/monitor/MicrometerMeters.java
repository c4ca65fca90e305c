// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import io.camelredlock.component.internal.support.engine.FeatureCounters;
import io.camelredlock.component.internal.support.engine.JobRegistry;
import io.camelredlock.core.Loss;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.recipes.JobStatus;
import io.camelredlock.core.recipes.ScheduledJob;
import io.camelredlock.core.services.Pauses;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.jspecify.annotations.Nullable;

/**
 * The meters of an engine in Micrometer. It registers them all at zero from the start, so that an alert can distinguish
 * zero from missing. Loaded only if Micrometer is on the class path.
 */
@SuppressWarnings("EnumOrdinal") // the lists are built from values()
final class MicrometerMeters extends Meters {

    /** The bean name that camel-micrometer uses too. */
    private static final String WELL_KNOWN = "metricsRegistry";

    private static final String ROUNDS = "Rounds, from the first message to the decision";
    private static final String VOTES = "Votes, from the first message of the round to the vote";

    private static final String WAITS = "Time that new holders waited for a previous holder to expire";
    private static final String REMAINING = "Time that every new holder has to wait now";
    private static final String PENDING = "Callers that gave up, because a takeover wait exceeded their timeout";
    private static final String DOUBTS = "Leases whose work pauses until Redis has confirmed them";
    private static final String CHANGES =
            "How often a node has come back with other data, and may have forgotten finished work";
    private static final String TICKS = "Ticks that this member ran, that failed here, or that no member ran";
    private static final String FINISHED = "The latest finished tick of the job, in seconds since 1970";
    private static final String DUE = "When the next tick of the job should begin, in seconds since 1970";
    private static final String MOVES = "How often this member gave up the namespace to even out the load";
    private static final String UNFIT = "How often this member gave up the namespace because it could not work";

    private final MeterRegistry registry;
    private final Tags tags;

    /** A set, because each reload of a job registers its gauges again. */
    private final Set<Meter> meters = ConcurrentHashMap.newKeySet();

    private final Map<String, List<Timer>> votes = new ConcurrentHashMap<>();

    // The timers of the engine's rounds, indexed by the ordinal of the result.
    private final Map<Verb, List<Timer>> rounds = new ConcurrentHashMap<>();
    private final List<Counter> losses;
    private final List<Timer> lockWaits;
    private final Timer locksHeld;
    private final Timer waitsHeld;
    private final Timer waitsGivenUp;

    private volatile @Nullable Pauses pauses;

    MicrometerMeters(MeterRegistry registry, Tags tags) {
        this.registry = registry;
        this.tags = tags;
        Stream.of(Verb.values()).filter(verb -> verb != Verb.PAUSES).forEach(this::timersOf);
        this.lockWaits = Stream.of(Wait.values())
                .map(result -> timer("lock.wait", "Time that callers waited for a lock", "result", word(result)))
                .toList();
        this.locksHeld = timer("lock.held", "Time that locks were held, recorded when they end");
        this.waitsHeld = timer("takeover.waits", WAITS, "result", "held");
        this.waitsGivenUp = timer("takeover.waits", WAITS, "result", "given_up");
        this.losses = Stream.of(Loss.Reason.values()).map(this::counterOf).toList();
    }

    static Meters in(CamelContext context, String service) {
        MeterRegistry registry = registryOf(context);
        return registry == null
                ? new Meters()
                : new MicrometerMeters(registry, Tags.of("context", context.getName(), "service", service));
    }

    private static @Nullable MeterRegistry registryOf(CamelContext context) {
        MeterRegistry named = context.getRegistry().lookupByNameAndType(WELL_KNOWN, MeterRegistry.class);
        if (named != null) {
            return named;
        }
        Set<MeterRegistry> all = context.getRegistry().findByType(MeterRegistry.class);
        return all.stream()
                .filter(one -> all.size() == 1 || one instanceof CompositeMeterRegistry)
                .findFirst()
                .orElse(null);
    }

    @Override
    public void round(Verb verb, Result result, long nanos) {
        timersOf(verb).get(result.ordinal()).record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void vote(String node, Vote.Kind kind, long nanos) {
        timersOf(node).get(kind.ordinal()).record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void lockWait(Wait result, long nanos) {
        lockWaits.get(result.ordinal()).record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void lockHeld(long nanos) {
        locksHeld.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void takeoverWait(boolean held, long nanos) {
        (held ? waitsHeld : waitsGivenUp).record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void lost(Loss.Reason reason) {
        losses.get(reason.ordinal()).increment();
    }

    @Override
    void watch(Redlock redlock) {
        redlock.nodeConditions().keySet().forEach(this::timersOf);
        Supplier<Collection<String>> states = () -> redlock.nodeConditions().values();
        gauge("leases", "Leases held now, including leaderships", tags, redlock::leases);
        gauge("leases.in.doubt", DOUBTS, tags, () -> redlock.admin().leasesInDoubt());
        gauge("waiters", "Running acquisitions, including those of followers", tags, redlock::waiters);
        gauge("lock.oldest.seconds", "Age of the oldest lock held or claimed now", tags, () -> oldestSeconds(redlock));
        gauge("nodes", "Configured nodes", tags, () -> states.get().size());
        gauge("nodes.voting", "Nodes that can grant locks now", tags, () -> Collections.frequency(states.get(), "ok"));
        gauge("quorum", "1 if enough nodes can grant locks now", tags, () -> redlock.hasQuorum() ? 1 : 0);
        for (TakeoverCause cause : TakeoverCause.values()) {
            Tags ofCause = tags.and("cause", word(cause));
            gauge("takeover.remaining.seconds", REMAINING, ofCause, () -> remainingSeconds(redlock, cause));
            counter("takeover.pending", PENDING, ofCause, () -> pending(cause));
        }
        for (TakeoverCause cause : List.of(TakeoverCause.RESTART, TakeoverCause.FAILOVER, TakeoverCause.FLUSH)) {
            counter(
                    "data.changes",
                    CHANGES,
                    tags.and("cause", word(cause)),
                    () -> redlock.admin().dataChanges(cause));
        }
    }

    private static double oldestSeconds(Redlock redlock) {
        return redlock.admin().leases().stream()
                .findFirst()
                .map(oldest -> oldest.age().toMillis() / 1e3)
                .orElse(0.0);
    }

    private static double remainingSeconds(Redlock redlock, TakeoverCause cause) {
        return redlock.takeoverDelay()
                .filter(due -> due.everyLock() && due.cause() == cause)
                .map(due -> due.remaining().toMillis() / 1e3)
                .orElse(0.0);
    }

    @Override
    public void watch(
            String namespace,
            BooleanSupplier leads,
            IntSupplier transitions,
            IntSupplier idleRoutes,
            IntSupplier failingRoutes) {
        Tags ofView = tags.and("namespace", namespace);
        gauge("leader", "1 if this member leads the namespace", ofView, () -> leads.getAsBoolean() ? 1 : 0);
        counter("transitions", "How often this member gained or lost the namespace", ofView, transitions::getAsInt);
        gauge("leader.idle.routes", "Routes that do not work although this member leads", ofView, idleRoutes::getAsInt);
        gauge("leader.failing.routes", "Routes of this leader whose consumers fail", ofView, failingRoutes::getAsInt);
        watchPause("leader.paused", namespace, ofView);
    }

    @Override
    void watch(FeatureCounters counters, JobRegistry jobs) {
        gauge("held.back", "Exchanges that wait for a lock because of an outage", tags, counters.heldBack()::get);
        counters.setListener(this::watchCounter);
        jobs.setListener(name -> watchJob(name, jobs));
    }

    @Override
    public void watchShare(IntSupplier share) {
        gauge("balance.share", "Namespaces that this member should lead", tags, share::getAsInt);
    }

    private void watchCounter(FeatureCounters.Event event, String name, LongSupplier count) {
        Tags named = tags.and("name", name);
        switch (event) {
            case TICK_RAN -> counter("ticks", TICKS, named.and("result", "ran"), count);
            case TICK_FAILED -> counter("ticks", TICKS, named.and("result", "failed"), count);
            case TICK_DROPPED -> counter("ticks", TICKS, named.and("result", "dropped"), count);
            case DUPLICATE -> counter("once.duplicates", "Keys refused because their work was done", named, count);
            case MARK_UNWRITTEN -> counter("once.unwritten", "Finished work whose mark was not written", named, count);
            case MOVE -> counter("balance.moves", MOVES, tags.and("namespace", name), count);
            case FAILING, STUCK, ABANDONED ->
                counter("leader.resignations", UNFIT, tags.and("namespace", name, "reason", word(event)), count);
        }
    }

    /**
     * Registers the gauges of a job. They look the job up by name each time, because a route that is loaded again
     * replaces it.
     */
    private void watchJob(String name, JobRegistry jobs) {
        Tags named = tags.and("name", name);
        Supplier<Optional<JobStatus>> job = () -> jobs.find(name).map(ScheduledJob::status);
        gauge("tick.finished.seconds", FINISHED, named, () -> seconds(job.get().flatMap(JobStatus::finished)));
        gauge("tick.due.seconds", DUE, named, () -> seconds(job.get().flatMap(JobStatus::due)));
        watchPause("tick.paused", name, named);
    }

    @Override
    public void watchPauses(Pauses pauses) {
        this.pauses = pauses;
        timersOf(Verb.PAUSES);
    }

    private void watchPause(String meter, String name, Tags labels) {
        Pauses known = pauses;
        if (known != null) {
            gauge(
                    meter,
                    "1 during an operator's pause",
                    labels,
                    () -> known.of(name).isPresent() ? 1 : 0);
        }
    }

    private static double seconds(Optional<Instant> time) {
        return time.map(known -> known.toEpochMilli() / 1e3).orElse(Double.NaN);
    }

    @Override
    void close() {
        meters.forEach(registry::remove);
    }

    private void gauge(String name, String description, Tags labels, Supplier<Number> value) {
        meters.add(Gauge.builder("redlock." + name, value)
                .description(description)
                .tags(labels)
                .register(registry));
    }

    private void counter(String name, String description, Tags labels, LongSupplier count) {
        // Micrometer references the source weakly, so it must be an object that lives as long as the engine.
        meters.add(FunctionCounter.builder("redlock." + name, this, _ -> (double) count.getAsLong())
                .description(description)
                .tags(labels)
                .register(registry));
    }

    private List<Timer> timersOf(Verb verb) {
        return rounds.computeIfAbsent(
                verb,
                _ -> Stream.of(Result.values())
                        .map(result -> timer("rounds", ROUNDS, "verb", word(verb), "result", word(result)))
                        .toList());
    }

    private List<Timer> timersOf(String node) {
        return votes.computeIfAbsent(
                node,
                _ -> Stream.of(Vote.Kind.values())
                        .map(kind -> timer("votes", VOTES, "node", node, "outcome", word(kind)))
                        .toList());
    }

    private Timer timer(String name, String description, String... more) {
        Timer timer = Timer.builder("redlock." + name)
                .description(description)
                .tags(tags.and(more))
                .register(registry);
        meters.add(timer);
        return timer;
    }

    private Counter counterOf(Loss.Reason reason) {
        Counter counter = Counter.builder("redlock.losses")
                .description("Leases, including leaderships, that ended without a release")
                .tags(tags.and("reason", word(reason)))
                .register(registry);
        meters.add(counter);
        return counter;
    }
}
