// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster;

import io.camelredlock.component.internal.engine.CamelEngine;
import io.camelredlock.component.internal.monitor.NamespaceReport;
import io.camelredlock.component.internal.monitor.NamespaceReport.Role;
import io.camelredlock.component.internal.routes.Drain;
import io.camelredlock.component.internal.routes.IdleRoutes;
import io.camelredlock.component.internal.routes.MasterDrain;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.camel.CamelContext;
import org.apache.camel.support.cluster.AbstractCamelClusterView;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This member's part in the election of one namespace: it competes, observes, or drains its work and leaves.
 * Thread-safe.
 */
public final class NamespaceElection {

    private static final Logger LOG = LoggerFactory.getLogger(NamespaceElection.class);
    private static final Duration DRAIN_CHECK = Duration.ofMillis(50);
    private static final CompletionStage<Void> NOTHING_TO_DRAIN = CompletableFuture.completedStage(null);

    private final AbstractCamelClusterView view;
    private final Lock viewLock;
    private final LocalMember member;
    private final ViewListeners listeners;
    private final LeadershipHistory history;
    private volatile @Nullable LeaderElection election;
    private volatile @Nullable CamelEngine engine;
    private volatile @Nullable Drain drain;
    private volatile boolean disabled;
    private volatile boolean resigning;

    /** Camel holds {@code viewLock} while it starts or stops the view. */
    public NamespaceElection(AbstractCamelClusterView view, Lock viewLock, LocalMember member) {
        Resource.leadership(view.getNamespace()); // rejects an illegal name
        this.view = view;
        this.viewLock = viewLock;
        this.member = member;
        this.listeners = new ViewListeners(view, member, this::state);
        this.history = new LeadershipHistory(
                listeners, this::isLeading, (kind, detail) -> member.publish(kind, report(), detail));
    }

    public AbstractCamelClusterView view() {
        return view;
    }

    public String namespace() {
        return view.getNamespace();
    }

    public ViewListeners listeners() {
        return listeners;
    }

    public boolean isLeading() {
        LeaderElection current = election;
        return current != null && current.isLeader();
    }

    public Optional<String> leaderId() {
        return Optional.ofNullable(election).flatMap(LeaderElection::leader);
    }

    public OptionalLong fencingToken() {
        LeaderElection current = election;
        return current == null ? OptionalLong.empty() : current.heldFencingToken();
    }

    public Duration remaining() {
        LeaderElection current = election;
        return current == null ? Duration.ZERO : current.remaining();
    }

    LeaderState state() {
        boolean leads = isLeading(); // read once, so that the three values agree
        return leads
                ? new LeaderState(true, member.id(), fencingToken().orElse(0))
                : new LeaderState(false, leaderId().orElse(""), 0);
    }

    public NamespaceReport report() {
        Role role = role();
        return new NamespaceReport(
                namespace(),
                role,
                state().leader(),
                fencingToken().orElse(0),
                remaining().toMillis(),
                history.transitions(),
                history.lastLoss(),
                role == Role.LEADER ? IdleRoutes.of(view.getCamelContext(), namespace()) : List.of());
    }

    private Role role() {
        if (isLeading()) {
            return Role.LEADER;
        }
        if (fencingToken().isPresent()) {
            return Role.LEAVING;
        }
        if (disabled) {
            return Role.DISABLED;
        }
        return view.isStarted() ? Role.FOLLOWER : Role.IDLE;
    }

    public void start() {
        if (!member.isLeaving()) {
            competeOrObserve(electionOn(member.engine()));
            listeners.changed();
        }
    }

    private LeaderElection electionOn(CamelEngine open) {
        LeaderElection current = election;
        if (current == null || engine != open) {
            engine = open;
            current = open.redlock().election(namespace(), history);
            member.monitor().meters().watch(namespace(), this::isLeading, history::transitions);
            election = current;
        }
        return current;
    }

    /** Camel also stops views that never started. */
    public void stop() {
        LeaderElection current = election;
        if (current != null && !member.isLeaving()) {
            leave(current::stop);
        }
    }

    public boolean isDisabled() {
        return disabled;
    }

    public void setDisabled(boolean disabled) {
        viewLock.lock();
        try {
            this.disabled = disabled;
            resigning = false;
            followContext();
        } finally {
            viewLock.unlock();
        }
    }

    /** Releases the leadership once the work has drained, and competes again after the pause. */
    public void resign(Duration pause) {
        if (isLeading()) {
            setDisabled(true);
            resigning = true;
            competeAfter(pause);
        }
    }

    /** The pause begins after the drain, so that another member can take over. */
    private void competeAfter(Duration pause) {
        boolean draining = openDrain().isPresent();
        member.engineIfOpen()
                .ifPresent(open -> open.schedule(draining ? DRAIN_CHECK : pause, () -> {
                    if (resigning && draining) {
                        competeAfter(pause);
                    } else if (resigning) {
                        setDisabled(false);
                    }
                }));
    }

    /**
     * Competes only while the context is started. A {@code master:} route that gained earlier would never work, because
     * Camel has already called the startup listeners that trigger its consumer.
     */
    void followContext() {
        LeaderElection current = election;
        if (current != null && isOutOfStep(current)) {
            viewLock.lock();
            try {
                if (isOutOfStep(current)) {
                    competeOrObserve(current);
                }
            } finally {
                viewLock.unlock();
            }
        }
    }

    private boolean isOutOfStep(LeaderElection current) {
        if (!view.isStarted() || member.isLeaving()) {
            return false;
        }
        CamelContext context = view.getCamelContext();
        return current.isDisabled() ? !disabled && context.isStarted() : disabled || context.isSuspended();
    }

    private void competeOrObserve(LeaderElection current) {
        if (!disabled && view.getCamelContext().isStarted()) {
            openDrain().ifPresent(Drain::cancel); // continues a term that was draining
            current.start();
            listeners.masterDrain().ifPresent(MasterDrain::cancel);
        } else if (disabled || isLeading() || openDrain().isPresent()) {
            leave(current::disable);
        } else {
            current.disable(NOTHING_TO_DRAIN);
        }
    }

    /** Stops competing because the context stops, and keeps the leadership until its work has drained. */
    void leaveWithContext() {
        viewLock.lock();
        try {
            LeaderElection current = election;
            if (current != null && view.isStarted()) {
                leave(() -> Drain.atStop(view, this::abandon), drained -> {
                    current.stop(drained);
                    history.resigned();
                });
            }
        } finally {
            viewLock.unlock();
        }
    }

    private void leave(Consumer<CompletionStage<?>> releaseAfter) {
        if (isLeading()) {
            listeners.drainMasterRoutes(() -> fencingToken().isPresent());
        }
        leave(() -> Drain.atLoss(view, listeners::areSettled, this::abandon), drained -> {
            releaseAfter.accept(drained);
            history.resigned();
            listeners.lost();
        });
    }

    /** Joins a running drain. A new drain starts last, so that it sees the listeners that it must wait for. */
    private void leave(Supplier<Drain> newDrain, Consumer<CompletionStage<?>> releaseAfter) {
        Optional<Drain> running = openDrain();
        Drain next = running.orElseGet(newDrain);
        drain = next;
        releaseAfter.accept(next.drained());
        if (running.isEmpty()) {
            next.poll(member.engine().timers());
        }
    }

    void concludeDrain() {
        listeners.masterDrain().ifPresent(MasterDrain::end);
        openDrain().ifPresent(Drain::conclude);
    }

    private Optional<Drain> openDrain() {
        return Optional.ofNullable(drain).filter(last -> !last.isOver());
    }

    /** Lets the leadership expire, because Camel has stopped waiting for work that still runs. */
    public void abandon() {
        LeaderElection current = election;
        if (current == null) {
            return;
        }
        if (fencingToken().isPresent()) {
            LOG.warn("Work still runs after the stop: the leadership of '{}' is left to expire", namespace());
        }
        current.abandon();
        if (view.isStarted() && (disabled || view.getCamelContext().isSuspended())) {
            current.disable(NOTHING_TO_DRAIN); // keeps observing the leader
        }
    }
}
