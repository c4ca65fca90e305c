// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster;

import io.camelredlock.component.RedlockClusterEvent;
import io.camelredlock.component.internal.monitor.NamespaceReport;
import io.camelredlock.component.internal.monitor.NamespaceReport.Role;
import io.camelredlock.component.internal.monitor.SafeText;
import io.camelredlock.component.internal.routes.IdleRoutes;
import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Loss;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.camel.support.cluster.AbstractCamelClusterView;
import org.apache.camel.util.StopWatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forwards the changes of one election to listeners and event notifiers, and records them for reports. Thread-safe. */
final class LeadershipHistory implements ElectionListener {

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipHistory.class);
    private static final String IN_ORDER = "given up in order";

    private final BooleanSupplier isLeading;
    private final BiConsumer<RedlockClusterEvent.Kind, String> events;
    private final Supplier<Optional<String>> leader;
    private final ViewListeners listeners;
    private final AtomicInteger transitions = new AtomicInteger();
    private volatile String lastLoss = "";
    private volatile StopWatch following = new StopWatch();
    private String followed = "";
    private boolean leads;
    private Optional<String> announced = Optional.empty();

    LeadershipHistory(
            ViewListeners listeners,
            BooleanSupplier isLeading,
            Supplier<Optional<String>> leader,
            BiConsumer<RedlockClusterEvent.Kind, String> events) {
        this.isLeading = isLeading;
        this.leader = leader;
        this.events = events;
        this.listeners = listeners;
    }

    int transitions() {
        return transitions.get();
    }

    NamespaceReport report(
            AbstractCamelClusterView view, LeaderState state, Optional<LeaderElection> election, boolean disabled) {
        String namespace = view.getNamespace();
        OptionalLong token = election.map(LeaderElection::heldFencingToken).orElse(OptionalLong.empty());
        Duration age = election.filter(known -> known.leader().equals(Optional.of(state.leader())))
                .flatMap(LeaderElection::leaderAge)
                .orElse(Duration.ofMillis(following.taken())); // the balancer named the leader
        return new NamespaceReport(
                namespace,
                state.leads() ? Role.LEADER : roleOfOther(view, token, disabled),
                state.leader(),
                token.orElse(0),
                election.map(LeaderElection::remaining).orElse(Duration.ZERO).toMillis(),
                transitions(),
                lastLoss,
                state.leads() ? IdleRoutes.of(view.getCamelContext(), namespace) : List.of(),
                state.leader().isEmpty() ? 0 : age.toMillis());
    }

    private static Role roleOfOther(AbstractCamelClusterView view, OptionalLong token, boolean disabled) {
        if (token.isPresent()) {
            return Role.LEAVING;
        }
        if (disabled) {
            return Role.DISABLED;
        }
        return view.isStarted() ? Role.FOLLOWER : Role.IDLE;
    }

    @Override
    public void gained(LeaderElection election) {
        listeners.changed();
        recordGain(election.memberId());
    }

    @Override
    public void lost(LeaderElection election, Loss loss) {
        listeners.lost();
        // The election calls every orderly end "disabled", also a move for balance.
        recordLoss(loss.reason() == Loss.Reason.RELEASED ? IN_ORDER : loss.toString());
    }

    @Override
    public void leaderChanged(LeaderElection election, Optional<String> holder) {
        listeners.changed();
        Optional<String> named = leader.get(); // the holder may still be in a takeover wait
        if (!named.equals(Optional.of(election.memberId()))) {
            recordLeader(election.namespace(), named);
        }
    }

    /** The election and the balancer may both report the same leader. */
    private synchronized void recordLeader(String namespace, Optional<String> leader) {
        if (!leader.equals(announced)) {
            announced = leader;
            leader.ifPresent(id -> follow(namespace, id));
            events.accept(RedlockClusterEvent.Kind.LEADER_CHANGED, "");
        }
    }

    /** A leader that was only out of sight for a while is no news. */
    private void follow(String namespace, String leader) {
        if (!leader.equals(followed)) {
            followed = leader;
            following = new StopWatch();
            LOG.info("Member {} leads '{}'; this member follows", SafeText.line(leader), SafeText.line(namespace));
        }
    }

    /** Records an orderly end, which the election does not report. */
    void resigned() {
        recordLoss(IN_ORDER);
    }

    /** Synchronized, so that a concurrent loss is published after the gain. */
    private synchronized void recordGain(String member) {
        if (!leads && isLeading.getAsBoolean()) {
            leads = true;
            announced = Optional.of(member);
            followed = "";
            transitions.incrementAndGet();
            events.accept(RedlockClusterEvent.Kind.GAINED, "");
        }
    }

    private synchronized void recordLoss(String reason) {
        if (leads) {
            leads = false;
            transitions.incrementAndGet();
            lastLoss = reason;
            events.accept(RedlockClusterEvent.Kind.LOST, reason);
        }
    }
}
