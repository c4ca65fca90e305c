// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.balance;

import io.camelredlock.component.internal.engine.CamelEngine;
import io.camelredlock.component.internal.engine.Counters;
import io.camelredlock.component.internal.routes.NamespaceRoutes;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.camel.CamelContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Spreads the namespaces of one member over its {@link Group}. It only chooses where the member competes, so a wrong
 * choice can delay a leader but never create a second one. Thread-safe; it works on the timer thread.
 */
public final class Balancer {

    private static final Logger LOG = LoggerFactory.getLogger(Balancer.class);
    private static final Duration PERIOD = Duration.ofMillis(250);

    /** Each election reports its own changes. A plan for each of them would keep the timer thread from extending leases. */
    private static final Duration GATHERING = Duration.ofMillis(50);

    private static final int MAX_WEIGHT = 1_000;

    private final CamelEngine engine;
    private final CamelContext context;
    private final int weight;
    private final Collection<? extends BalancedElection> all;
    private final AtomicBoolean isWoken = new AtomicBoolean();

    private volatile Map<String, Integer> shares = Map.of();
    private @Nullable Group group;
    private Planner planner;
    private long version;
    private boolean stuck;

    /** The collection is a live view of the member's elections. */
    public Balancer(CamelEngine engine, CamelContext context, int weight, Collection<? extends BalancedElection> all) {
        this.engine = engine;
        this.context = context;
        this.weight = weight;
        this.all = all;
        this.planner = new Planner(engine.redlock().options().ttl());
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
        if (isWoken.compareAndSet(false, true)) {
            engine.schedule(GATHERING, this::balance);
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
        List<? extends BalancedElection> elections = all.stream()
                .filter(BalancedElection::isInUse)
                .sorted(Comparator.comparing(BalancedElection::namespace))
                .toList();
        Group current =
                groupOf(elections.stream().map(BalancedElection::namespace).toList());
        if (current == null) {
            return;
        }
        long now = engine.redlock().ticker().nanos();
        boolean wasRead = current.isRead();
        Situation situation = situation(elections, current.others());
        current.publish(new GroupEntry(situation.self(), ++version), now);
        if (wasRead && current.isRead()) {
            Set<String> busy = NamespaceRoutes.busyNamespaces(context);
            Planner.Step step = planner.next(
                    situation, at -> busy.contains(elections.get(at).namespace()), now);
            if (engine.redlock().hasQuorum()) { // without one, the others only seem to have left
                report(step, elections);
            }
            apply(step, situation.claims(), elections);
        }
    }

    /** Changes the group when routes have added or released a namespace. */
    private @Nullable Group groupOf(List<String> namespaces) {
        if (group != null && !group.namespaces().equals(namespaces)) {
            group.leave();
            group = null;
            shares = Map.of();
            planner = new Planner(engine.redlock().options().ttl());
        }
        if (group == null && !namespaces.isEmpty()) {
            group = new Group(engine.redlock(), namespaces, this::wake);
            namespaces.forEach(namespace -> engine.counters().prepare(namespace, Counters.Event.MOVE));
        }
        return group;
    }

    private Situation situation(List<? extends BalancedElection> elections, List<Peer> others) {
        boolean able = context.isStarted() && engine.redlock().hasQuorum();
        Peer self = new Peer(
                engine.memberId(),
                weight,
                where(elections, BalancedElection::isLeading),
                where(elections, election -> !able || election.isDisabled()));
        Map<Integer, String> observed = new HashMap<>();
        IntStream.range(0, elections.size())
                .forEach(at -> elections.get(at).observedLeader().ifPresent(leader -> observed.put(at, leader)));
        return new Situation(elections.size(), self, others, observed, where(elections, BalancedElection::isDraining));
    }

    private static BitSet where(List<? extends BalancedElection> elections, Predicate<BalancedElection> test) {
        BitSet found = new BitSet();
        IntStream.range(0, elections.size()).forEach(at -> found.set(at, test.test(elections.get(at))));
        return found;
    }

    private void apply(Planner.Step step, Map<Integer, String> claims, List<? extends BalancedElection> elections) {
        for (int at = 0; at < elections.size(); at++) {
            BalancedElection election = elections.get(at);
            if (step.giveUp().get(at)) {
                election.giveUp();
                engine.counters().count(Counters.Event.MOVE, election.namespace());
            } else if (step.compete().get(at)) {
                election.assign(Assignment.COMPETE);
            } else {
                election.assign(new Assignment(false, Optional.ofNullable(claims.get(at))));
            }
        }
    }

    private void report(Planner.Step step, List<? extends BalancedElection> elections) {
        Map<String, Integer> before = shares;
        shares = step.shares();
        if (before.size() != step.shares().size() || before.getOrDefault(engine.memberId(), 0) != ownShare()) {
            LOG.info(
                    "Balancing in a group of {}: this member's share is {} of {} namespaces",
                    step.shares().size(),
                    ownShare(),
                    elections.size());
        }
        if (!step.giveUp().isEmpty()) {
            LOG.info(
                    "This member leads more than its share and hands over {} of its namespaces",
                    step.giveUp().cardinality());
        }
        if (step.stuck() && !stuck) {
            LOG.warn(
                    "No member took the namespaces that this member handed over, so it keeps its surplus until a member"
                            + " joins or leaves. Check the members that lead less than their share");
        }
        stuck = step.stuck();
    }
}
