// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster;

import io.camelredlock.component.internal.balance.Assignment;
import io.camelredlock.component.internal.balance.BalancedElection;
import io.camelredlock.component.internal.engine.CamelEngine;
import io.camelredlock.component.internal.monitor.NamespaceReport;
import io.camelredlock.component.internal.monitor.SafeText;
import io.camelredlock.component.internal.routes.MasterDrain;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Resource;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.camel.CamelContext;
import org.apache.camel.support.cluster.AbstractCamelClusterView;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This member's part in the election of one namespace: it competes, observes, or drains its work and leaves.
 * Thread-safe.
 */
public final class NamespaceElection implements BalancedElection {

    private static final Logger LOG = LoggerFactory.getLogger(NamespaceElection.class);
    private static final CompletionStage<Void> NOTHING_TO_DRAIN = CompletableFuture.completedStage(null);

    private static final Duration SILENT_DRAIN = Duration.ofSeconds(1);

    private final AbstractCamelClusterView view;
    private final Lock viewLock;
    private final LocalMember member;
    private final ViewListeners listeners;
    private final LeadershipHistory history;
    private final NamespaceDrain drain;
    private final NamedLeader named = new NamedLeader();
    private volatile @Nullable LeaderElection election;
    private volatile @Nullable CamelEngine engine;
    private volatile boolean disabled;
    private volatile boolean resigning;
    private volatile Assignment assignment = Assignment.COMPETE;

    /** Whether the election is stopped, because the group of a balancing member names the leader. */
    private volatile boolean resting;

    /** Camel holds {@code viewLock} while it starts or stops the view. */
    public NamespaceElection(AbstractCamelClusterView view, Lock viewLock, LocalMember member) {
        Resource.leadership(view.getNamespace()); // rejects an illegal name
        this.view = view;
        this.viewLock = viewLock;
        this.member = member;
        this.listeners = new ViewListeners(view, member, this::state);
        this.drain = new NamespaceDrain(view, member, listeners, this::abandon);
        this.history = new LeadershipHistory(
                listeners, this::isLeading, this::leaderId, (kind, detail) -> member.publish(kind, report(), detail));
    }

    public AbstractCamelClusterView view() {
        return view;
    }

    @Override
    public String namespace() {
        return view.getNamespace();
    }

    public ViewListeners listeners() {
        return listeners;
    }

    @Override
    public boolean isLeading() {
        LeaderElection current = election;
        return current != null && current.isLeader() && assignment.competes();
    }

    public Optional<String> leaderId() {
        CamelEngine open = engine;
        return resting || open == null ? assignment.leader() : named.of(observedLeader(), open.redlock());
    }

    @Override
    public Optional<String> observedLeader() {
        return Optional.ofNullable(resting ? null : election).flatMap(LeaderElection::leader);
    }

    @Override
    public boolean isInUse() {
        return view.isStarted() && !member.isLeaving();
    }

    @Override
    public boolean isDraining() {
        return drain.isRunning();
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
        return history.report(view, state(), Optional.ofNullable(election), disabled);
    }

    public void start() {
        if (!member.isLeaving()) {
            LeaderElection current = electionOn(member.engine());
            assignment = member.balancer().isPresent() ? Assignment.OBSERVE : Assignment.COMPETE;
            competeOrObserve(current);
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
            resting = false;
            leave(current::stop);
        }
    }

    @Override
    public boolean isDisabled() {
        return disabled;
    }

    public void setDisabled(boolean disabled) {
        locked(() -> {
            this.disabled = disabled;
            resigning = false;
            followContext();
        });
    }

    /** Releases the leadership once the work has drained. Competes again after a pause in which another can take over. */
    public void resign(Duration pause) {
        if (isLeading()) {
            setDisabled(true);
            resigning = true;
            drain.afterwards(pause, () -> setDisabled(disabled && !resigning));
        }
    }

    @Override
    public void assign(Assignment next) {
        if (!next.equals(assignment) && !isLeading()) {
            whileInUse(current -> {
                assignment = next; // from now on isLeading hides a win, so no route starts for a term that we drop
                if (current.isLeader()) {
                    assignment = Assignment.COMPETE;
                    history.gained(current);
                } else {
                    followContext();
                    history.leaderChanged(current, leaderId());
                }
            });
        }
    }

    @Override
    public void giveUp() {
        whileInUse(current -> {
            leave(current::disable, this::callOffMove);
            assignment = Assignment.OBSERVE;
        });
    }

    /** Continues the term, unless the member has found another reason to end it since the move began. */
    private boolean callOffMove() {
        whileInUse(current -> {
            if (!disabled && view.getCamelContext().isStarted()) {
                LOG.info(
                        "This member keeps '{}' and tries to move it later, because {} did not end within Camel's shutdown timeout",
                        SafeText.line(namespace()),
                        waitsFor().orElse("its work"));
                assignment = Assignment.COMPETE;
                competeOrObserve(current);
            }
        });
        return !isDraining();
    }

    /**
     * Competes only while the context is started. A {@code master:} route that gained earlier would never work, because
     * Camel has already called the startup listeners that trigger its consumer.
     */
    void followContext() {
        LeaderElection observed = election;
        if (observed != null && named.needsAnotherLook()) {
            history.leaderChanged(observed, observedLeader());
        }
        if (isOutOfStep()) {
            whileInUse(current -> {
                if (isOutOfStep()) {
                    competeOrObserve(current);
                }
            });
        }
    }

    private boolean isOutOfStep() {
        LeaderElection current = election;
        if (current == null || resting || mayRest()) {
            return resting != mayRest();
        }
        CamelContext context = view.getCamelContext();
        return current.isDisabled() ? mayCompete() && context.isStarted() : !mayCompete() || context.isSuspended();
    }

    private boolean mayCompete() {
        return !disabled && assignment.competes();
    }

    private boolean mayRest() {
        return assignment.leader().isPresent() && !isDraining();
    }

    private void competeOrObserve(LeaderElection current) {
        resting = mayRest();
        if (resting) {
            current.stop(NOTHING_TO_DRAIN);
        } else if (mayCompete() && view.getCamelContext().isStarted()) {
            drain.cancel(); // continues a term that was draining
            current.start();
            listeners.masterDrain().ifPresent(MasterDrain::cancel);
        } else if (disabled || isLeading() || isDraining()) {
            leave(current::disable);
        } else {
            current.disable(NOTHING_TO_DRAIN);
        }
    }

    /** Stops competing because the context stops, and keeps the leadership until its work has drained. */
    void leaveWithContext() {
        locked(() -> {
            LeaderElection current = election;
            if (current != null && view.isStarted()) {
                drain.atStop(drained -> {
                    current.stop(drained);
                    history.resigned();
                });
            }
        });
    }

    private void leave(Consumer<CompletionStage<?>> releaseAfter) {
        leave(releaseAfter, () -> false);
    }

    private void leave(Consumer<CompletionStage<?>> releaseAfter, BooleanSupplier callOff) {
        boolean led = isLeading();
        if (led) {
            listeners.drainMasterRoutes(() -> fencingToken().isPresent(), callOff);
        }
        drain.atLoss(drained -> {
            releaseAfter.accept(drained);
            history.resigned();
            listeners.lost();
        });
        if (led) {
            member.engine().schedule(SILENT_DRAIN, this::logDrain);
        }
    }

    /** Says for what this member waits before it releases the leadership; empty unless it drains one. */
    public Optional<String> waitsFor() {
        return fencingToken().isPresent() ? drain.waitsFor().map(SafeText::line) : Optional.empty();
    }

    private void logDrain() {
        waitsFor()
                .ifPresent(work ->
                        LOG.info("This member is draining '{}' and waits for {}", SafeText.line(namespace()), work));
    }

    void concludeDrain() {
        drain.conclude();
    }

    private void whileInUse(Consumer<LeaderElection> action) {
        if (isInUse()) {
            locked(() -> Optional.ofNullable(isInUse() ? election : null).ifPresent(action));
        }
    }

    private void locked(Runnable action) {
        viewLock.lock();
        try {
            action.run();
        } finally {
            viewLock.unlock();
        }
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
        if (view.isStarted() && (!mayCompete() || view.getCamelContext().isSuspended())) {
            current.disable(NOTHING_TO_DRAIN); // keeps observing the leader
        }
    }
}
