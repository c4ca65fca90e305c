// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.engine.FeatureCounters;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.camel.CamelContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Spreads the namespaces of one member over its {@link BalancingGroup}. It only chooses where the member competes, so a
 * wrong choice can delay a leader but never create a second one. Thread-safe; it works on the timer thread.
 */
public final class Balancer {

    private static final Logger LOG = LoggerFactory.getLogger(Balancer.class);
    private static final Duration PERIOD = Duration.ofMillis(250);

    /**
     * Sets how long the balancer waits after a wake-up before it plans: a millisecond for so many namespaces. Many
     * elections change at once, so it waits and plans once for all. A route that moves stands still for two such waits,
     * so they grow only with the number of namespaces.
     */
    private static final int NAMESPACES_PER_MILLI = 10;

    private static final int SHORTEST_PAUSE_MILLIS = 5;
    private static final int LONGEST_PAUSE_MILLIS = 50;

    /** For how long after an operator's pause a member waits for the others to learn of its end. */
    private static final Duration RESUMPTION = Duration.ofSeconds(1);

    private static final int MAX_WEIGHT = 1_000;

    private final CamelEngine engine;
    private final CamelContext context;
    private final int weight;
    private final Collection<? extends ElectionHandle> all;
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final Map<String, Long> lastPausedNanos = new HashMap<>();

    private volatile Map<String, Integer> shares = Map.of();
    private @Nullable BalancingGroup group;
    private MovePlanner planner;
    private long version;
    private long sharesSinceNanos;
    private List<Integer> loggedShare = List.of();
    private boolean isPublishing;
    private boolean handsOver;
    private boolean stuck;

    /** The collection is a live view of the member's elections. */
    public Balancer(CamelEngine engine, CamelContext context, int weight, Collection<? extends ElectionHandle> all) {
        this.engine = engine;
        this.context = context;
        this.weight = weight;
        this.all = all;
        this.planner = new MovePlanner(engine.redlock().options().ttl());
    }

    public static int checkWeight(int weight) {
        if (weight < 0 || weight > MAX_WEIGHT) {
            throw new IllegalArgumentException("weight " + weight + " must be between 0 (a standby) and " + MAX_WEIGHT);
        }
        return weight;
    }

    public void start() {
        engine.repeat(PERIOD, "balance the namespaces", this::balance);
    }

    /** Makes the balancer look at the elections again without waiting for its period. */
    public void wake() {
        int millis = Math.clamp(all.size() / NAMESPACES_PER_MILLI, SHORTEST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS);
        if (isWoken.compareAndSet(false, true)) {
            engine.schedule(Duration.ofMillis(millis), this::balance);
        }
    }

    /** Returns how many namespaces each member of the group should lead. */
    public Map<String, Integer> shares() {
        return shares;
    }

    public int ownShare() {
        return shares.getOrDefault(engine.memberId(), 0);
    }

    private void balance() {
        isWoken.set(false);
        if (group == null && !context.isStarted()) {
            return; // routes are still adding their namespaces
        }
        List<? extends ElectionHandle> elections = all.stream()
                .filter(ElectionHandle::isInUse)
                .sorted(Comparator.comparing(ElectionHandle::namespace))
                .toList();
        BalancingGroup current =
                groupOf(elections.stream().map(ElectionHandle::namespace).toList());
        if (current == null) {
            return;
        }
        long now = engine.redlock().ticker().nanos();
        boolean wasRead = current.isRead();
        GroupSnapshot situation = situation(elections, current);
        current.publish(new EncodedPeerReport(situation.self(), ++version), now).ifPresent(this::publishAfter);
        planner.noteNodes(engine.redlock().hasQuorum(), engine.redlock().takeoverDelay(), now);
        if (wasRead && current.isRead()) {
            current.requests().ask(situation, current.namespaces());
            if (TakeoverWaitForecast.mustWait(engine.redlock())) {
                planner.postpone(now); // a namespace that moved now would be without a leader until the wait ends
            }
            MovePlanner.Step step =
                    planner.next(situation, at -> elections.get(at).readiness(), now);
            if (engine.redlock().hasQuorum()) { // without one, the others only seem to have left
                report(step, elections.size(), now);
            }
            apply(step, situation.claims(), elections);
        }
    }

    private void publishAfter(Duration pause) {
        if (!isPublishing) {
            isPublishing = true;
            engine.schedule(pause, () -> {
                isPublishing = false;
                wake();
            });
        }
    }

    /** Returns this member's group. It changes to another group when routes have added or released a namespace. */
    private @Nullable BalancingGroup groupOf(List<String> namespaces) {
        if (group != null && !group.namespaces().equals(namespaces)) {
            group.leave();
            group = null;
            shares = Map.of();
            planner = new MovePlanner(engine.redlock().options().ttl());
        }
        if (group == null && !namespaces.isEmpty()) {
            group = new BalancingGroup(engine.redlock(), namespaces, weight == 0, this::wake);
            namespaces.forEach(namespace -> engine.counters().prepare(namespace, FeatureCounters.Event.MOVE));
        }
        return group;
    }

    private GroupSnapshot situation(List<? extends ElectionHandle> elections, BalancingGroup current) {
        boolean able = context.isStarted() && engine.redlock().hasQuorum();
        PeerReport self = new PeerReport(
                engine.memberId(),
                weight,
                where(elections, ElectionHandle::isLeading),
                where(elections, election -> !able || election.declines()));
        Map<Integer, String> observed = new HashMap<>();
        IntStream.range(0, elections.size())
                .forEach(at -> elections.get(at).observedLeader().ifPresent(leader -> observed.put(at, leader)));
        List<PeerReport> others = current.others();
        return new GroupSnapshot(
                elections.size(),
                self,
                others,
                observed,
                withheld(elections, others),
                current.requests().wanted(current.namespaces()));
    }

    /**
     * Returns the namespaces that are not vacant although nobody leads them. Otherwise the first member to learn that a
     * pause has ended would take its namespace, even a standby.
     */
    private BitSet withheld(List<? extends ElectionHandle> elections, List<PeerReport> others) {
        long now = engine.redlock().ticker().nanos();
        lastPausedNanos.values().removeIf(nanos -> now - nanos > RESUMPTION.toNanos());
        BitSet paused = where(elections, ElectionHandle::isPaused);
        paused.stream().forEach(at -> lastPausedNanos.put(elections.get(at).namespace(), now));
        BitSet withheld = new BitSet();
        others.forEach(other -> withheld.or(other.declines()));
        withheld.and(where(elections, election -> lastPausedNanos.containsKey(election.namespace())));
        withheld.or(paused);
        withheld.or(where(elections, ElectionHandle::isDraining));
        return withheld;
    }

    private static BitSet where(List<? extends ElectionHandle> elections, Predicate<ElectionHandle> test) {
        BitSet found = new BitSet();
        IntStream.range(0, elections.size()).forEach(at -> found.set(at, test.test(elections.get(at))));
        return found;
    }

    private void apply(MovePlanner.Step step, Map<Integer, String> claims, List<? extends ElectionHandle> elections) {
        for (int at = 0; at < elections.size(); at++) {
            Optional<String> claimant = Optional.ofNullable(claims.get(at));
            BalancerCommand assignment =
                    claimant.isEmpty() && step.watch().get(at) ? BalancerCommand.OBSERVE : BalancerCommand.REST;
            if (step.giveUp().get(at)) {
                assignment = BalancerCommand.HAND_OVER;
            } else if (step.compete().get(at)) {
                assignment = BalancerCommand.COMPETE;
            }
            elections.get(at).assign(assignment, claimant);
        }
    }

    /**
     * Logs how many namespaces this member should lead, but only once that number has lasted, because members come back
     * from an outage one by one.
     */
    private void report(MovePlanner.Step step, int namespaces, long nowNanos) {
        if (!step.shares().equals(shares)) {
            shares = step.shares();
            sharesSinceNanos = nowNanos;
        }
        List<Integer> share = List.of(shares.size(), ownShare(), namespaces);
        if (!share.equals(loggedShare)
                && nowNanos - sharesSinceNanos
                        >= engine.redlock().options().ttl().toNanos() / 2) {
            loggedShare = share;
            LOG.info(
                    "Balancing in a group of {}: this member's share is {} of {} namespaces",
                    shares.size(),
                    ownShare(),
                    namespaces);
        }
        if (!handsOver && !step.giveUp().isEmpty()) {
            LOG.info("This member leads more than its share and hands over {} of its namespaces", step.surplus());
        }
        handsOver = !step.giveUp().isEmpty() || (handsOver && step.surplus() > 0);
        if (step.stuck() && !stuck) {
            LOG.warn(
                    "No member took the namespaces that this member handed over, so it keeps its surplus until a member"
                            + " joins or leaves. Check the members that lead less than their share");
        }
        stuck = step.stuck();
    }
}
