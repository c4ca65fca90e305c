// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.fitness;

import io.camelredlock.component.internal.admin.monitor.FailingRoute;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.cluster.balance.BalancerCommand;
import io.camelredlock.component.internal.cluster.balance.TakeoverWaitForecast;
import io.camelredlock.component.internal.cluster.drain.RouteWorkSnapshot;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.engine.CoalescingTask;
import io.camelredlock.component.internal.support.engine.FeatureCounters;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.camel.Route;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one namespace away from a leader that lives but cannot work. There are three ways out of such a term:
 *
 * <ul>
 *   <li>A {@link ConsumerWatch} sees a route <i>fail</i>. The {@link ResignationRule} then turns the command of the
 *       balancer into a move, which fails no exchange and is called off if the drain is slow.
 *   <li>{@link RouteProgress} finds a route <i>stuck</i>. The member resigns, and after Camel's shutdown timeout the
 *       {@link HungWork} lets the drain leave the lease to expire.
 *   <li>An operator <i>abandons</i> the namespace, which leaves the lease to expire at once.
 * </ul>
 *
 * <p>Afterwards the rule makes the member a <i>last resort</i>, which competes only when nobody else leads. While the
 * stop of its only route hangs, it does not compete at all. The timer thread only triggers the looks at the routes.
 * They ask the application's consumers, so they run on other threads, and a slow health check delays no drain and hides
 * no stuck route. The election calls the methods that concern a drain under its lock. Thread-safe.
 */
public final class LeaderFitness {

    /** A term that ends because its work hangs. */
    private record Hang(long term, String reason, long overdueNanos, HungWork work) {

        boolean isOfEarlierStop() {
            return reason.equals(EARLIER_STOP);
        }

        RouteWorkSnapshot review(RouteWorkSnapshot reading, long now) {
            boolean isOverdue = now - overdueNanos >= 0;
            return isOfEarlierStop() ? work.reviewListeners(reading, isOverdue) : work.review(reading, isOverdue);
        }
    }

    private static final String EARLIER_STOP =
            "because the consumer of its route has not stopped since an earlier term";

    private static final Logger LOG = LoggerFactory.getLogger(LeaderFitness.class);
    private static final long SHORTEST_LIMIT_MILLIS = 2_000;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /**
     * How long a stuck route gets after the drain's timeout. The drain then stops the routes, which interrupts some
     * work, so that the lease need not expire.
     */
    private static final Duration FORCED_STOP = Duration.ofSeconds(1);

    /** The stop of a route counts as hung after this time. */
    private static final Duration HUNG_STOP = Duration.ofSeconds(2);

    private final FitnessPort election;
    private final CamelEngine engine;
    private final ResignationRule rule;
    private final Duration healthPeriod;
    private final int triggersPerLook;
    private final CoalescingTask failureLooks = new CoalescingTask("check for failing routes", this::lookForFailures);
    private final CoalescingTask hangLooks = new CoalescingTask("check for stuck routes", this::lookForHangs);
    private final Queue<HungWork> leftBehind = new ConcurrentLinkedQueue<>();

    /** Only {@link #failureLooks} uses this map. */
    private final Map<Route, ConsumerWatch> watches = new HashMap<>();

    private int triggers;
    private boolean mayGetStuck;
    private volatile long watchedTerm;

    private volatile long stopBeganNanos;

    /** The stops that were running when the member last had no lease. A later stop runs under a lease of its own. */
    private volatile Set<?> stopsWithoutLease = Set.of();

    private volatile boolean cannotStart;

    /** The route that has failed longest comes first. */
    private volatile List<FailingRoute> failing = List.of();

    private volatile String failure = "";

    /** The term that the member has just handed over for that failure, or -1. */
    private volatile long failedTerm = -1;

    private volatile @Nullable Hang hang;

    /** The work of the latest drain, which an operator may yet abandon. */
    private volatile @Nullable HungWork draining;

    /** The limit is that of {@code resignWhenFailing}. With 0, failing routes are only reported. */
    public LeaderFitness(FitnessPort election, CamelEngine engine, long limitMillis) {
        this.election = election;
        this.engine = engine;
        this.rule = new ResignationRule(TimeUnit.MILLISECONDS.toNanos(limitMillis), new Random(), nanos());
        this.stopBeganNanos = nanos();
        this.healthPeriod = Duration.ofSeconds(limitMillis > 0 ? 1 : 5);
        this.triggersPerLook = limitMillis > 0 ? 2 : 4;
        engine.counters()
                .prepare(
                        election.namespace(),
                        FeatureCounters.Event.FAILING,
                        FeatureCounters.Event.STUCK,
                        FeatureCounters.Event.ABANDONED);
    }

    public static long checkLimit(long millis) {
        if (millis != 0 && millis < SHORTEST_LIMIT_MILLIS) {
            throw new IllegalArgumentException("resignWhenFailing " + millis + " must be 0 or at least "
                    + SHORTEST_LIMIT_MILLIS + " ms, because consumers need time to connect. 30s suits most routes");
        }
        return millis;
    }

    /**
     * Triggers the looks at the routes that are due. Call this about twice a second, on one thread. Routes that work
     * get fewer looks, because a leader may have a thousand.
     */
    public void trigger() {
        long term = election.term();
        boolean isDue = term != watchedTerm || (term != 0 && (++triggers % triggersPerLook == 0 || !failing.isEmpty()));
        if (isDue) {
            mayGetStuck = !progresses().isEmpty();
            failureLooks.signal(engine::watch);
        }
        if (!leftBehind.isEmpty() || (term != 0 && mayGetStuck)) {
            hangLooks.signal(engine::probe);
        }
    }

    public List<FailingRoute> failingRoutes() {
        return election.isLeading() && election.term() == watchedTerm ? failing : List.of();
    }

    public boolean isLastResort() {
        return rule.isLastResort(nanos());
    }

    public boolean declines() {
        return cannotStart || rule.declines(election.isLeading(), nanos());
    }

    /** Lets the member compete like any other, and takes back the resignation for a stuck route. */
    public void forgive() {
        hang = null;
        rule.forgive(nanos());
    }

    /** Amends the balancer's command, which is always COMPETE for a member without one. */
    public BalancerCommand decide(BalancerCommand asked) {
        boolean leads = election.isLeading();
        long term = leads ? election.term() : 0;
        if (leads) {
            hang = null; // its drain has been called off, or its term is over
        }
        boolean mayMove = !failing.isEmpty() && election.mayMove() && !TakeoverWaitForecast.mustWait(engine.redlock());
        boolean staysLeader = term != 0 && !mayMove; // The rule then ignores the quorum, which is costly to ask for.
        ResignationRule.Situation situation = new ResignationRule.Situation(
                term,
                election.isDraining(),
                election.otherLeader(),
                // Like an outage, a pause is no vacancy that a last resort should fill.
                staysLeader || (engine.redlock().hasQuorum() && !election.isPaused()),
                mayMove);
        long now = nanos();
        BalancerCommand command = rule.decide(asked, situation, now);
        followStopOfRoute(leads, now);
        return cannotStart ? BalancerCommand.OBSERVE : command;
    }

    /**
     * Keeps the member from competing while the stop of its only route hangs. That consumer cannot start again, so a
     * new term would keep the route from the other members. A lone member that has merely lost its lease leads all the
     * same, for the sake of its listeners, until another member is listed.
     */
    private void followStopOfRoute(boolean leads, long now) {
        boolean hasLease = election.term() != 0;
        Set<?> stops = leads && stopsWithoutLease.isEmpty() ? Set.of() : election.stopsOfOnlyRoute();
        if (!hasLease) {
            stopsWithoutLease = stops;
        } else if (Collections.disjoint(stops, stopsWithoutLease)) {
            stopsWithoutLease = Set.of();
        }
        if (stops.isEmpty()) {
            stopBeganNanos = now;
        }
        boolean standsAside = !stopsWithoutLease.isEmpty()
                && now - stopBeganNanos > HUNG_STOP.toNanos()
                && (hasLeftWork() || election.hasOtherMembers());
        if ((standsAside || waitsForListeners()) && hasLease && (leads || election.isDraining())) {
            leaveAfterListeners(now);
        }
        if (standsAside && !cannotStart) {
            LOG.info(
                    "This member does not compete for '{}' until the consumer of its route has stopped. Restart this member if that stop never ends",
                    name());
        }
        cannotStart = standsAside;
    }

    /**
     * Leaves the lease to expire once the application's listeners have ended their duties. Until then, each decision
     * asks again.
     */
    private void leaveAfterListeners(long now) {
        if (!waitsForListeners()) {
            long overdue = now + TimeUnit.NANOSECONDS.convert(election.shutdownTimeout());
            hang = new Hang(election.term(), EARLIER_STOP, overdue, new HungWork(election));
            election.resign(PAUSE);
            election.stopWaitingForWork();
        }
        if (election.busyListeners().isEmpty()) {
            election.abandonDrain();
        }
    }

    private boolean waitsForListeners() {
        return presentHang().filter(Hang::isOfEarlierStop).isPresent();
    }

    private void lookForFailures() {
        long term = election.term();
        if (term != watchedTerm) {
            watches.values().forEach(ConsumerWatch::close);
            watches.clear();
            failing = List.of();
            watchedTerm = term;
        }
        if (!election.takesWork()) {
            return; // a move suspends the consumers, which then look well
        }
        Set<Route> routes =
                election.routes().stream().filter(this::followsThisLeadership).collect(Collectors.toSet());
        watches.keySet().retainAll(routes);
        for (Route route : routes) {
            watches.computeIfAbsent(route, first -> new ConsumerWatch(first, healthPeriod, nanos(), this::now))
                    .look(nanos());
        }
        if (election.takesWork()) {
            publishFailures(term);
        }
    }

    /**
     * Whether the route stops with this very leadership. That leaves out the routes which count for every namespace,
     * because their own cannot be read.
     */
    private boolean followsThisLeadership(Route route) {
        return RouteNamespaces.stopsWithLeadership(route)
                && RouteNamespaces.namespacesOf(route).anyMatch(election.namespace()::equals);
    }

    private void publishFailures(long term) {
        List<ConsumerWatch> longestFirst = watches.values().stream()
                .sorted(Comparator.comparingLong(ConsumerWatch::failedNanos).reversed())
                .toList();
        List<FailingRoute> found =
                longestFirst.stream().flatMap(watch -> watch.failure().stream()).toList();
        failing = found;
        if (found.isEmpty()) {
            rule.routesWork(term, nanos());
        } else {
            failure = "because " + found.getFirst() + " (resignWhenFailing)";
            rule.routeFails(term, longestFirst.getFirst().failedNanos(), nanos());
        }
    }

    private List<RouteProgress> progresses() {
        return election.routes().stream()
                .flatMap(route -> RouteProgress.of(route).stream())
                .toList();
    }

    private void lookForHangs() {
        long term = election.term();
        for (RouteProgress progress : term == 0 ? List.<RouteProgress>of() : progresses()) {
            if (progress.look(term, engine.redlock().hasQuorum(), nanos())) {
                election.atomically(() -> resignAsStuck(term, "because " + progress.describeHang()));
            }
        }
        leftBehind.forEach(HungWork::reopenSparedRoutes);
        if (!election.isDraining() && leftBehind.removeIf(work -> !work.runs())) {
            election.atomically(() -> {
                if (leftBehind.isEmpty()) {
                    rule.setHungWork(false);
                }
            });
        }
    }

    /**
     * Gives up the term for a stuck route. A route may also get stuck in a drain that began for another reason, and
     * that drain then ends in the same way.
     */
    private void resignAsStuck(long term, String reason) {
        if (term == election.term() && !hangs()) {
            Duration timeout = election.shutdownTimeout();
            LOG.warn(
                    "This member gives up '{}' {}. If the work has not ended after {} ms, Camel's shutdown timeout, the lease is left to expire",
                    name(),
                    reason,
                    timeout.toMillis());
            engine.counters().count(FeatureCounters.Event.STUCK, election.namespace());
            giveUp(reason, timeout.plus(FORCED_STOP));
        }
    }

    /** Steps down for an operator who abandons the namespace. The election must then end the drain. */
    public void beginAbandoning() {
        engine.counters().count(FeatureCounters.Event.ABANDONED, election.namespace());
        giveUp("because an operator abandoned the namespace", Duration.ZERO);
    }

    private void giveUp(String reason, Duration timeout) {
        HungWork known = election.isDraining() ? draining : null;
        HungWork work = known == null ? new HungWork(election) : known;
        hang = new Hang(election.term(), reason, nanos() + TimeUnit.NANOSECONDS.convert(timeout), work);
        rule.setHungWork(true);
        election.resign(PAUSE);
        leftBehind.add(work);
    }

    /** Whether work of an abandoned term still ran at the latest look. */
    public boolean hasLeftWork() {
        return !leftBehind.isEmpty();
    }

    /** Whether the present term ends because its work hangs. */
    public boolean hangs() {
        return presentHang().isPresent();
    }

    private Optional<Hang> presentHang() {
        return Optional.ofNullable(hang).filter(known -> known.term() == election.term());
    }

    /** Says why the present term ends; empty unless the reason is that the member cannot work. */
    public Optional<String> reason(boolean isMove) {
        return isMove && (rule.wantsOut() || failedTerm == election.term())
                ? Optional.of(failure)
                : presentHang().map(Hang::reason);
    }

    /** Notes that the member has stepped down, before the listeners hear of it. */
    public void steppedDown(boolean isMove) {
        draining = new HungWork(election);
        failedTerm = isMove && rule.wantsOut() ? election.term() : -1;
        if (failedTerm >= 0) {
            LOG.warn(
                    "This member leaves '{}' to another member {}. For a while it leads again only if no other member does",
                    name(),
                    failure);
            engine.counters().count(FeatureCounters.Event.FAILING, election.namespace());
            rule.handedOver(nanos());
        }
    }

    /** Corrects a reading of the drain if a route is stuck. May block. */
    public RouteWorkSnapshot review(RouteWorkSnapshot reading) {
        return presentHang().map(known -> known.review(reading, nanos())).orElse(reading);
    }

    /** Lets go of the routes of earlier terms. Call it only while no drain runs. */
    public void forgetPastDrains() {
        draining = null;
        hang = null;
    }

    /** Notes that the drain is about to leave the lease to expire. */
    public void leaseIsLeft() {
        presentHang().ifPresent(known -> {
            LOG.warn(
                    "This member leaves the lease of '{}' to expire {}. Its work may still run beside the next leader. Restart this member if that work never ends",
                    name(),
                    known.reason());
            rule.leaseExpiresBy(nanos() + engine.redlock().options().ttl().toNanos());
            known.work().closeInput(engine::probe);
        });
    }

    private String name() {
        return SafeText.line(election.namespace());
    }

    private Instant now() {
        return Instant.ofEpochMilli(engine.redlock().ticker().wallMillis());
    }

    private long nanos() {
        return engine.redlock().ticker().nanos();
    }
}
