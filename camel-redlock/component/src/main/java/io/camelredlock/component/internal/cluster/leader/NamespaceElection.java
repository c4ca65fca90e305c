// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.internal.admin.monitor.NamespaceReport;
import io.camelredlock.component.internal.admin.monitor.NamespaceReport.Role;
import io.camelredlock.component.internal.cluster.balance.BalancerCommand;
import io.camelredlock.component.internal.cluster.balance.ElectionHandle;
import io.camelredlock.component.internal.cluster.balance.MoveReadiness;
import io.camelredlock.component.internal.cluster.drain.DrainReason;
import io.camelredlock.component.internal.cluster.drain.DrainableRoutes;
import io.camelredlock.component.internal.cluster.drain.DrainableWork;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.cluster.drain.RouteWorkSnapshot;
import io.camelredlock.component.internal.cluster.fitness.FitnessPort;
import io.camelredlock.component.internal.cluster.fitness.LeaderFitness;
import io.camelredlock.component.internal.support.camel.Contexts;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.engine.FeatureCounters;
import io.camelredlock.component.internal.support.engine.GracefulStop;
import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Loss;
import io.camelredlock.core.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.camel.Route;
import org.apache.camel.support.cluster.AbstractCamelClusterView;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This member's part in the election of one namespace. It connects a {@link NamespaceStateMachine} to Camel's view, the
 * engine's election, the listeners and the balancer. Thread-safe.
 */
public final class NamespaceElection implements ElectionHandle {

    private static final Logger LOG = LoggerFactory.getLogger(NamespaceElection.class);
    private static final long SHORTEST_POLL_MILLIS = 20;

    /** Limits how often all drains together poll, because a context may drain hundreds of namespaces at once. */
    private static final int POLLS_PER_MILLI = 20;

    private final AbstractCamelClusterView view;
    private final LocalMember member;
    private final NamespaceStateMachine machine = new NamespaceStateMachine(new Connections());
    private final ReportedLeaderFilter leaderFilter = new ReportedLeaderFilter();
    private final ViewListeners listeners;
    private final LeadershipHistory history;
    private final TermClaim claim;
    private volatile @Nullable LeaderElection election;
    private volatile @Nullable CamelEngine engine;

    /** Empty until the first start, because it needs the engine. */
    private volatile Optional<LeaderFitness> fitness = Optional.empty();

    /** The member of the balancing group that says it leads. */
    private volatile Optional<String> claimant = Optional.empty();

    public NamespaceElection(AbstractCamelClusterView view, LocalMember member) {
        Resource.leadership(view.getNamespace()); // rejects an illegal name
        this.view = view;
        this.member = member;
        this.claim = new TermClaim(view.getNamespace(), member.routes());
        this.listeners = new ViewListeners(
                view,
                member,
                this::state,
                machine::holdsListenersBack,
                this::takesWork,
                () -> Optional.ofNullable(election));
        this.history = new LeadershipHistory(
                listeners::changed,
                this::isLeading,
                this::nanos,
                (kind, detail) -> member.publish(kind, report(List.of()), detail));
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
        return machine.isLeading();
    }

    public Optional<String> leaderId() {
        CamelEngine open = engine;
        if (open == null || machine.state() == ElectionState.RESTING) {
            return claimant;
        }
        return isLeading()
                ? Optional.of(open.memberId())
                : leaderFilter.of(observedLeader().filter(holder -> !holder.equals(open.memberId())), open.redlock());
    }

    @Override
    public Optional<String> observedLeader() {
        return Optional.ofNullable(machine.state() == ElectionState.RESTING ? null : election)
                .flatMap(LeaderElection::leader);
    }

    @Override
    public boolean isInUse() {
        return machine.isInUse() && !member.isLeaving();
    }

    @Override
    public boolean isDraining() {
        return machine.state() == ElectionState.DRAINING;
    }

    @Override
    public MoveReadiness readiness() {
        // The move may have gone beyond MOVING since the balancer saw this member lead.
        if (machine.state() != ElectionState.LEADING) {
            return MoveReadiness.MOVING;
        }
        if (!machine.mayMove()) {
            return MoveReadiness.NOT_YET;
        }
        return member.routes().isBusy(namespace()) ? MoveReadiness.BUSY : MoveReadiness.IDLE;
    }

    public OptionalLong fencingToken() {
        LeaderElection current = election;
        return current == null ? OptionalLong.empty() : current.heldFencingToken();
    }

    public Duration remaining() {
        LeaderElection current = election;
        return current == null ? Duration.ZERO : current.remaining();
    }

    /** Says for what this member waits before it releases the leadership; empty unless it drains one. */
    public Optional<String> waitsFor() {
        return machine.waitsFor();
    }

    public LeaderState state() {
        boolean leads = isLeading(); // read once, so that the three values agree
        return leads
                ? new LeaderState(true, member.id(), fencingToken().orElse(0))
                : new LeaderState(false, leaderId().orElse(""), 0);
    }

    /**
     * Describes the namespace for operators. It asks the application's consumers, so call it neither on the timer
     * thread nor under a lock.
     */
    public NamespaceReport report() {
        return report(idleRoutes());
    }

    private NamespaceReport report(List<String> idle) {
        LeaderState state = state();
        Role without = claim.isActive() ? Role.CLAIMING : machine.state().roleWithoutTerm(isDisabled(), isPaused());
        Role role = state.leads() ? Role.LEADER : without;
        return history.report(namespace(), role, state, Optional.ofNullable(election), idle, fitness);
    }

    private List<String> idleRoutes() {
        return isLeading() ? IdleRoutes.of(member.routes(), namespace()) : List.of();
    }

    /** Whether this member leads, and is not closing its input for a move. */
    public boolean takesWork() {
        return machine.state() == ElectionState.LEADING && isLeading();
    }

    public void start() {
        if (!member.isLeaving()) {
            CamelEngine open = member.engine();
            if (engine != open) {
                election = open.redlock().election(namespace(), new Connections());
                claim.attachTo(election, new Connections().shutdownTimeout());
                engine = open;
                LeaderFitness created = new LeaderFitness(new Connections(), open, member.resignWhenFailing());
                fitness = Optional.of(created);
                member.monitor()
                        .meters()
                        .watch(
                                namespace(),
                                this::isLeading,
                                history::transitions,
                                () -> idleRoutes().size(),
                                () -> created.failingRoutes().size());
            }
            claimant = Optional.empty();
            fitness.ifPresent(LeaderFitness::forgive);
            machine.start(member.balancer().isPresent() ? BalancerCommand.REST : BalancerCommand.COMPETE);
            listeners.changed();
        }
    }

    /** Leaves the election. Camel also calls this for a view that never started. */
    public void stop() {
        machine.stop();
    }

    @Override
    public boolean declines() {
        return isDisabled()
                || isPaused()
                || (mayHaveMissedPause() && !isLeading())
                || fitness.filter(LeaderFitness::declines).isPresent();
    }

    @Override
    public boolean isPaused() {
        CamelEngine open = engine;
        return open != null && open.redlock().pauses().of(namespace()).isPresent();
    }

    private boolean mayHaveMissedPause() {
        CamelEngine open = engine;
        return open != null && open.redlock().pauses().isStale();
    }

    /**
     * Whether work of the namespace runs on this member or could begin. It also asks the listeners, polls and
     * exchanges, because a term that is lost or abandoned has no drain, so they may outlast it.
     */
    boolean mayHaveWork() {
        ElectionState state = machine.state();
        return state.competes()
                || state == ElectionState.DRAINING
                || (history.transitions() > 0 && !listeners.areSettled())
                || fitness.filter(LeaderFitness::hasLeftWork).isPresent()
                || member.routes().mastersOf(namespace()).stream().anyMatch(MasterRouteShutdown::isConnecting)
                || member.routes().isBusy(namespace());
    }

    public boolean isDisabled() {
        return machine.isDisabled();
    }

    public void setDisabled(boolean disabled) {
        synchronized (machine) {
            if (!disabled) {
                fitness.ifPresent(LeaderFitness::forgive);
            }
            machine.setDisabled(disabled);
        }
    }

    /**
     * Releases the leadership once the work has drained. Competes again after a pause in which another can take over.
     */
    public void resign(Duration pause) {
        machine.resign(pause);
    }

    /** Leaves the lease or claim to expire without waiting for any work. Returns false if this member has neither. */
    public boolean abandonWork() {
        synchronized (machine) {
            boolean holds = isLeading() || (isDraining() && fencingToken().isPresent());
            if (holds) {
                fitness.ifPresent(LeaderFitness::beginAbandoning);
                machine.abandonDrain();
            }
            return holds || claim.abandon(machine.state());
        }
    }

    public void checkFitness() {
        fitness.ifPresent(LeaderFitness::trigger);
        forgetRemovedRoutes();
    }

    /** Lets go of a removed namespace's routes, because an election stays in the heap as long as its service. */
    private void forgetRemovedRoutes() {
        synchronized (machine) {
            if (machine.keepsPastDrains()
                    && !member.isLeaving()
                    && member.routes().under(namespace()).isEmpty()) {
                machine.forgetPastDrains();
                fitness.ifPresent(LeaderFitness::forgetPastDrains);
            }
        }
    }

    /**
     * Passes the balancer's command to the machine, as {@link LeaderFitness} amends it. It holds the machine's lock
     * throughout, because a command that was meant for a leader would call the drain of its move off.
     */
    private void command(BalancerCommand asked) {
        synchronized (machine) {
            machine.assign(fitness.map(known -> known.decide(asked)).orElse(asked));
        }
    }

    @Override
    public void assign(BalancerCommand assignment, Optional<String> claimedBy) {
        ElectionState before = machine.state();
        boolean isNews = !claimedBy.equals(claimant);
        claimant = claimedBy;
        command(assignment);
        if (isNews || machine.state() != before) {
            announceLeader();
        }
    }

    /** Follows what sends no event: the state of the context, and the end of a resignation or a takeover wait. */
    public void followContext() {
        if (engine != null) { // without it there is no clock
            listeners.followContext(nanos());
            if (member.balancer().isEmpty()) {
                command(BalancerCommand.COMPETE);
            }
        }
        machine.step();
        if (leaderFilter.takeRequestToLookAgain()) {
            announceLeader();
        }
    }

    private void announceLeader() {
        Optional<String> leader = leaderId();
        if (!leader.equals(Optional.of(member.id()))) {
            history.leaderIs(namespace(), leader);
        }
    }

    public void stopWaitingForWork() {
        machine.stopWaitingForWork();
    }

    public void concludeDrain() {
        machine.conclude();
    }

    /** Lets the leadership expire, because Camel has stopped waiting for work that still runs. */
    public void abandon() {
        if (hangs()) {
            fitness.ifPresent(LeaderFitness::leaseIsLeft);
        } else if (fencingToken().isPresent()) {
            LOG.warn("Work still runs after the stop: the leadership of '{}' is left to expire", namespace());
        }
        Optional.ofNullable(election).ifPresent(LeaderElection::abandon);
    }

    private boolean hangs() {
        return fitness.filter(LeaderFitness::hangs).isPresent();
    }

    private long nanos() {
        CamelEngine open = engine;
        return open == null ? 0 : open.redlock().ticker().nanos();
    }

    /** Carries out the actions of the machine and of {@link LeaderFitness}, and passes on the events of the engine. */
    private final class Connections implements StateMachinePort, FitnessPort, ElectionListener {

        @Override
        public void gained(LeaderElection won) {
            claim.termBegins(won);
            machine.step();
            history.gained(won.memberId());
        }

        /**
         * Reports a loss that was no release. The engine reports every orderly end of a term as "disabled", and the
         * state machine has already recorded the true reason for that.
         */
        @Override
        public void lost(LeaderElection ended, Loss loss) {
            if (loss.reason() != Loss.Reason.RELEASED) {
                listeners.lost();
                history.lost(loss.toString());
                machine.step();
            }
        }

        @Override
        public void leaderChanged(LeaderElection observed, Optional<String> holder) {
            announceLeader();
        }

        @Override
        public String namespace() {
            return view.getNamespace();
        }

        @Override
        public ElectionConditions.Context context() {
            return member.isLeaving()
                    ? ElectionConditions.Context.STOPPING
                    : ElectionConditions.Context.of(view.getCamelContext());
        }

        @Override
        public boolean isElected() {
            return !remaining().isZero();
        }

        @Override
        public boolean isPaused() {
            return NamespaceElection.this.isPaused();
        }

        @Override
        public boolean mayHaveMissedPause() {
            return NamespaceElection.this.mayHaveMissedPause();
        }

        @Override
        public boolean holdsLease() {
            return fencingToken().isPresent();
        }

        @Override
        public void compete() {
            Optional.ofNullable(election).ifPresent(LeaderElection::start);
        }

        @Override
        public void leave(boolean observe, CompletionStage<?> drained) {
            LeaderElection current = election;
            if (current != null && observe) {
                current.disable(drained);
            } else if (current != null) {
                current.stop(drained);
            }
        }

        @Override
        public void abandon() {
            NamespaceElection.this.abandon();
        }

        @Override
        public DrainableWork work(DrainReason reason) {
            Executor threads = Objects.requireNonNull(engine).routes();
            if (reason == DrainReason.RESIGN && hangs()) {
                // A ClusteredRoutePolicy would not get past the hung route, so the drain closes all routes itself.
                return DrainableRoutes.atMove(view, member.routes(), threads);
            }
            return switch (reason) {
                case MOVE -> DrainableRoutes.atMove(view, member.routes(), threads);
                case STOP -> DrainableRoutes.atStop(namespace(), member.routes(), threads);
                case RESIGN, DISABLE, PAUSE, SUSPEND, UNUSED -> DrainableRoutes.atLoss(view, member.routes(), threads);
            };
        }

        @Override
        public void steppedDown(DrainReason reason) {
            boolean isMove = reason == DrainReason.MOVE;
            fitness.ifPresent(known -> known.steppedDown(isMove));
            if (isMove && fitness.flatMap(known -> known.reason(true)).isEmpty()) {
                Objects.requireNonNull(engine).counters().count(FeatureCounters.Event.MOVE, namespace());
            }
            history.lost((hangs() ? "given up, " : "given up in order, ") + describe(reason));
        }

        @Override
        public String describe(DrainReason reason) {
            return fitness.flatMap(known -> known.reason(reason == DrainReason.MOVE))
                    .orElse(reason.text);
        }

        @Override
        public RouteWorkSnapshot review(RouteWorkSnapshot reading) {
            return fitness.map(known -> known.review(reading)).orElse(reading);
        }

        /**
         * Leaves out the {@code master:} routes of another cluster service, which may have a namespace of the same
         * name.
         */
        @Override
        public List<Route> routes() {
            return member.routes().under(namespace()).stream()
                    .filter(route -> !RouteNamespaces.isMasterOfAnother(route, view.getClusterService()))
                    .toList();
        }

        @Override
        public long term() {
            return fencingToken().orElse(0);
        }

        @Override
        public boolean isLeading() {
            return machine.isLeading();
        }

        @Override
        public boolean takesWork() {
            return NamespaceElection.this.takesWork();
        }

        @Override
        public boolean isDraining() {
            return NamespaceElection.this.isDraining();
        }

        @Override
        public Optional<String> otherLeader() {
            return machine.state() == ElectionState.RESTING
                    ? claimant
                    : observedLeader().filter(id -> !id.equals(member.id()));
        }

        @Override
        public boolean mayMove() {
            return machine.mayMove() && hasOtherMembers();
        }

        @Override
        public boolean hasOtherMembers() {
            return member.members().stream().anyMatch(id -> !id.equals(member.id()));
        }

        @Override
        public List<String> busyListeners() {
            return listeners.busyOfApplication();
        }

        @Override
        public Set<?> stopsOfOnlyRoute() {
            Set<?> stops = listeners.stopsOfRoutes(holdsLease());
            return !stops.isEmpty() && routes().size() == 1 && !listeners.includeRoute() ? stops : Set.of();
        }

        @Override
        public void atomically(Runnable action) {
            synchronized (machine) {
                action.run();
            }
        }

        @Override
        public void resign(Duration pause) {
            machine.resign(pause);
        }

        @Override
        public void stopWaitingForWork() {
            machine.stopWaitingForWork();
        }

        @Override
        public void abandonDrain() {
            machine.abandonDrain();
        }

        @Override
        public void tellListeners() {
            listeners.lost();
        }

        @Override
        public boolean areListenersSettled() {
            return listeners.areSettled();
        }

        @Override
        public Duration shutdownTimeout() {
            return GracefulStop.shutdownTimeout(Contexts.of(view.getClusterService()));
        }

        @Override
        public Duration pollPeriod() {
            return Duration.ofMillis(
                    Math.max(SHORTEST_POLL_MILLIS, member.routes().size() / POLLS_PER_MILLI));
        }

        @Override
        public long nanos() {
            return NamespaceElection.this.nanos();
        }

        @Override
        public void schedule(Duration delay, Runnable task) {
            Objects.requireNonNull(engine).schedule(delay, task);
        }

        @Override
        public void probe(Runnable task) {
            Objects.requireNonNull(engine).probe(task);
        }
    }
}
