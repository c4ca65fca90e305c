// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.RedlockClusterEvent;
import io.camelredlock.component.internal.admin.monitor.NamespaceReport;
import io.camelredlock.component.internal.admin.monitor.NamespaceReport.Role;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.cluster.fitness.LeaderFitness;
import io.camelredlock.core.LeaderElection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards the gains, losses and new leaders of one election to listeners and event notifiers. It also records them, so
 * that a report can tell an operator how often this member has gained and lost, and why it last lost. Thread-safe.
 */
final class LeadershipHistory {

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipHistory.class);

    private final BooleanSupplier isLeading;
    private final BiConsumer<RedlockClusterEvent.Kind, String> events;
    private final LongSupplier clock;
    private final Runnable listeners;
    private final AtomicInteger transitions = new AtomicInteger();
    private volatile String lastLoss = "";
    private volatile long followingSinceNanos;
    private String followed = "";
    private boolean leads;
    private Optional<String> announced = Optional.empty();

    LeadershipHistory(
            Runnable listeners,
            BooleanSupplier isLeading,
            LongSupplier clock,
            BiConsumer<RedlockClusterEvent.Kind, String> events) {
        this.isLeading = isLeading;
        this.clock = clock;
        this.events = events;
        this.listeners = listeners;
    }

    int transitions() {
        return transitions.get();
    }

    NamespaceReport report(
            String namespace,
            Role role,
            LeaderState state,
            Optional<LeaderElection> election,
            List<String> idleRoutes,
            Optional<LeaderFitness> fitness) {

        OptionalLong token = election.map(LeaderElection::heldFencingToken).orElse(OptionalLong.empty());
        Duration age = election.filter(known -> known.leader().equals(Optional.of(state.leader())))
                .flatMap(LeaderElection::leaderAge)
                .orElse(Duration.ofNanos(clock.getAsLong() - followingSinceNanos)); // the balancer named the leader
        return new NamespaceReport(
                namespace,
                role,
                state.leader(),
                token.orElse(0),
                election.map(LeaderElection::remaining).orElse(Duration.ZERO).toMillis(),
                transitions(),
                lastLoss,
                idleRoutes,
                state.leader().isEmpty() ? 0 : age.toMillis(),
                fitness.map(LeaderFitness::failingRoutes).orElse(List.of()),
                fitness.filter(LeaderFitness::isLastResort).isPresent());
    }

    void gained(String member) {
        listeners.run();
        recordGain(member);
    }

    void leaderIs(String namespace, Optional<String> leader) {
        listeners.run();
        recordLeader(namespace, leader);
    }

    /** Records the leader if it has changed. The election and the balancer may both report the same one. */
    private synchronized void recordLeader(String namespace, Optional<String> leader) {
        if (!leader.equals(announced)) {
            announced = leader;
            leader.ifPresent(id -> follow(namespace, id));
            events.accept(RedlockClusterEvent.Kind.LEADER_CHANGED, "");
        }
    }

    /** Logs a new leader, and notes since when it leads. A leader that was only out of sight for a while is not new. */
    private void follow(String namespace, String leader) {
        if (!leader.equals(followed)) {
            followed = leader;
            followingSinceNanos = clock.getAsLong();
            LOG.info("Member {} leads '{}'; this member follows", SafeText.line(leader), SafeText.line(namespace));
        }
    }

    /**
     * Records and publishes the gain, unless the term is over already. Synchronized, so that a concurrent loss is
     * published after the gain.
     */
    private synchronized void recordGain(String member) {
        if (!leads && isLeading.getAsBoolean()) {
            leads = true;
            announced = Optional.of(member);
            followed = "";
            transitions.incrementAndGet();
            events.accept(RedlockClusterEvent.Kind.GAINED, "");
        }
    }

    synchronized void lost(String reason) {
        if (leads) {
            leads = false;
            transitions.incrementAndGet();
            lastLoss = reason;
            events.accept(RedlockClusterEvent.Kind.LOST, reason);
        }
    }
}
