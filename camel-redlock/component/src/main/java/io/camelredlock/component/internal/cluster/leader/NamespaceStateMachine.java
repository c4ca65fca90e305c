// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.internal.cluster.balance.BalancerCommand;
import io.camelredlock.component.internal.cluster.drain.DrainReason;
import io.camelredlock.component.internal.cluster.drain.DrainableWork;
import io.camelredlock.component.internal.cluster.drain.LeadershipDrain;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one namespace on one member.
 *
 * <p>Camel, an operator, the balancer and the engine never set a state. Each changes one of the {@link
 * ElectionConditions} and calls {@link #step}, which follows {@link ElectionConditions#wanted} until the state stays
 * the same. Listeners and routes see a leadership only in the states LEADING and MOVING, so they never act on a win
 * that the machine drops.
 *
 * <p>Every orderly end of a term is one {@link LeadershipDrain} of four phases. It closes the input of the routes, lets
 * their work finish, tells the listeners, who stop the routes, and has the lease released when nothing runs any more.
 * If the member must go, it steps down first (DRAINING). The listeners are then held back during the second phase, for
 * at most Camel's shutdown timeout, and if Camel stops a route by force, the lease is left to expire. A move for
 * balance is optional, so the member goes on leading through the first two phases (MOVING), and calls the move off if
 * the work does not finish in time. A member that may lead again calls any drain off and continues its term. The input
 * opens only in LEADING.
 *
 * <p>Any thread may call, and one lock guards all changes. Nothing blocks under it: the engine's timer thread keeps the
 * drain's time, a probe thread looks at the work, the threads of the routes suspend the consumers, and the listeners
 * have threads of their own. The queries take no lock.
 */
final class NamespaceStateMachine {

    /** Whether this member wants to lead. */
    private enum Wish {
        ENABLED,
        DISABLED,
        RESIGNED
    }

    /** The last order that the machine gave the engine. */
    private record Order(boolean compete, boolean observe, CompletionStage<?> drained) {}

    private static final CompletionStage<Void> NOTHING_TO_DRAIN = CompletableFuture.completedStage(null);

    /**
     * How often the pause before the next move may double. Each move that is called off doubles it, up to 8 shutdown
     * timeouts.
     */
    private static final int MOST_DOUBLINGS = 3;

    private final StateMachinePort port;

    /**
     * The routes whose consumers a drain has suspended since the member was last LEADING. They resume if it leads
     * again.
     */
    private final List<DrainableWork> closedInputs = new ArrayList<>();

    private volatile ElectionState state = ElectionState.IDLE;
    private volatile Wish wish = Wish.ENABLED;
    private volatile boolean inUse;
    private volatile @Nullable LeadershipDrain drain;
    private volatile int calledOffMoves;
    private volatile long nextMoveNanos;
    private BalancerCommand assignment = BalancerCommand.COMPETE;
    private @Nullable Order order;
    private Duration resignPause = Duration.ZERO;
    private long resignedUntilNanos;

    NamespaceStateMachine(StateMachinePort port) {
        this.port = port;
    }

    ElectionState state() {
        return state;
    }

    /** Whether this member leads. It checks the lease against the clock on each call. */
    boolean isLeading() {
        return state.leads() && port.isElected();
    }

    boolean isInUse() {
        return inUse;
    }

    boolean isDisabled() {
        return wish != Wish.ENABLED;
    }

    boolean holdsListenersBack() {
        LeadershipDrain running = drain;
        return running != null && running.holdsListenersBack();
    }

    /** Says for what this member waits before it releases the leadership; empty unless it drains one. */
    Optional<String> waitsFor() {
        return Optional.ofNullable(drain).filter(_ -> port.holdsLease()).map(LeadershipDrain::waitsFor);
    }

    boolean mayMove() {
        return calledOffMoves == 0 || port.nanos() - nextMoveNanos >= 0;
    }

    synchronized void start(BalancerCommand first) {
        inUse = true;
        assignment = first;
        order = null; // the engine may be a new one
        step();
    }

    synchronized void stop() {
        inUse = false;
        step();
    }

    synchronized void setDisabled(boolean disabled) {
        wish = disabled ? Wish.DISABLED : Wish.ENABLED;
        step();
    }

    /**
     * Gives up the leadership, and competes again when the drain is over and the pause has then passed. Has no effect
     * unless this member leads.
     */
    synchronized void resign(Duration pause) {
        if (isLeading()) {
            wish = Wish.RESIGNED;
            resignPause = pause;
            step();
        }
    }

    /**
     * Applies the balancer's decision, which may not know of a recent gain or loss yet. So a leader leaves only by a
     * move, and only a leader can move.
     */
    synchronized void assign(BalancerCommand next) {
        boolean isStale = next == BalancerCommand.HAND_OVER
                ? !isLeading()
                : next != BalancerCommand.COMPETE && state.competes() && port.isElected();
        if (!isStale && next != assignment) {
            assignment = next;
            step();
        }
    }

    /** Ends a running drain without a look at its work, and leaves the lease to expire. */
    synchronized void abandonDrain() {
        LeadershipDrain running = drain;
        if (running != null && state == ElectionState.DRAINING) {
            running.end(false);
            step();
        }
    }

    /** Lets a running drain tell the listeners now, because the engine is about to close or the work hangs. */
    synchronized void stopWaitingForWork() {
        LeadershipDrain running = drain;
        if (running != null && state == ElectionState.DRAINING) {
            running.stopWaitingForWork();
        }
    }

    /** Ends a running drain, because the engine is about to close. */
    void conclude() {
        LeadershipDrain running = drain;
        if (running != null && state == ElectionState.DRAINING) {
            boolean quiet = running.isQuietNow();
            ifCurrent(running, () -> running.end(quiet));
        }
    }

    /** Whether no drain runs, and the inputs that earlier ones have closed wait for the next term. */
    synchronized boolean keepsPastDrains() {
        return drain == null && !closedInputs.isEmpty();
    }

    /** Opens the inputs that earlier drains have closed, and lets go of their routes. */
    synchronized void forgetPastDrains() {
        closedInputs.forEach(DrainableWork::openInput);
        closedInputs.clear();
    }

    /** Brings the state into line with the conditions. */
    synchronized void step() {
        while (true) {
            followDrain();
            followResignation();
            ElectionConditions now = new ElectionConditions(
                    port.context(), inUse, isEnabled(), assignment, port.isElected(), drain != null);
            ElectionState next = now.wanted(state);
            if (next == state) {
                instructEngine(now);
                return;
            }
            enter(next, now);
        }
    }

    /**
     * Whether the member may lead, as far as operators are concerned. An outdated reading of the pauses lets no term
     * begin. It ends none, because a leader may outlast a fail-over of Redis.
     */
    private boolean isEnabled() {
        return wish == Wish.ENABLED && (state.leads() || !port.mayHaveMissedPause()) && !port.isPaused();
    }

    private synchronized void followDrain() {
        LeadershipDrain running = drain;
        switch (running == null ? null : running.phase()) {
            case FINISHED -> assignment = BalancerCommand.OBSERVE;
            case OVERDUE -> {
                assignment = BalancerCommand.COMPETE;
                drain = null;
                nextMoveNanos =
                        port.nanos() + (port.shutdownTimeout().toNanos() << Math.min(calledOffMoves, MOST_DOUBLINGS));
                calledOffMoves++;
            }
            case OVER -> {
                drain = null;
                order = null; // an abandoned election has stopped
            }
            case null, default -> {}
        }
    }

    private void followResignation() {
        if (wish == Wish.RESIGNED) {
            if (state.leads() || state == ElectionState.DRAINING) {
                resignedUntilNanos = port.nanos() + resignPause.toNanos();
            } else if (port.nanos() - resignedUntilNanos >= 0) {
                wish = Wish.ENABLED;
            }
        }
    }

    private void enter(ElectionState next, ElectionConditions now) {
        if (assignment == BalancerCommand.HAND_OVER && next != ElectionState.MOVING) {
            assignment = BalancerCommand.COMPETE; // something else has ended the move
        }
        switch (next) {
            case LEADING -> lead();
            case MOVING -> {
                LeadershipDrain move = newDrain(DrainReason.MOVE, false);
                state = next;
                begin(move);
            }
            case DRAINING -> stepDown(now);
            case IDLE, RESTING, OBSERVING, COMPETING -> {
                if (state == ElectionState.MOVING) {
                    drain = null; // the lease is lost, and the input stays closed until the listeners stop the routes
                }
                state = next;
                instructEngine(now);
            }
        }
    }

    private void lead() {
        if (state != ElectionState.MOVING) {
            calledOffMoves = 0;
        }
        state = ElectionState.LEADING; // first, because the drain may be holding the listeners back
        drain = null;
        forgetPastDrains();
    }

    /**
     * Ends the term and begins its drain. If the drain of an earlier step-down still waits for work, that one goes on.
     */
    private void stepDown(ElectionConditions now) {
        DrainReason reason = reasonOf(now);
        LeadershipDrain running = drain;
        boolean moves =
                running != null && running.phase() == LeadershipDrain.Phase.FINISHED && reason == DrainReason.MOVE;
        boolean led = state.leads();
        LeadershipDrain next = running != null && (moves || !led) ? running : newDrain(reason, true);
        state = ElectionState.DRAINING;
        instructEngine(now);
        if (led && now.elected()) {
            port.steppedDown(reason);
        }
        if (moves) {
            next.handOver();
        } else if (next != running) {
            begin(next);
        }
    }

    private DrainReason reasonOf(ElectionConditions now) {
        if (!now.takesPart()) {
            return now.context() == ElectionConditions.Context.STOPPING ? DrainReason.STOP : DrainReason.UNUSED;
        }
        if (!now.enabled()) {
            return switch (wish) {
                case RESIGNED -> DrainReason.RESIGN;
                case DISABLED -> DrainReason.DISABLE;
                case ENABLED -> DrainReason.PAUSE;
            };
        }
        return now.context() == ElectionConditions.Context.SUSPENDED ? DrainReason.SUSPEND : DrainReason.MOVE;
    }

    private LeadershipDrain newDrain(DrainReason reason, boolean steppedDown) {
        DrainableWork work = port.work(reason);
        LeadershipDrain created = new LeadershipDrain(port, work, reason, steppedDown);
        closedInputs.add(work);
        drain = created;
        return created;
    }

    private void begin(LeadershipDrain created) {
        created.start();
        poll(created);
    }

    private void poll(LeadershipDrain polled) {
        polled.checkTime();
        if (polled.beginLook()) {
            port.probe(() -> {
                LeadershipDrain.Look look = polled.look();
                ifCurrent(polled, () -> polled.accept(look));
            });
        }
        port.schedule(polled.nextPause(), () -> ifCurrent(polled, () -> poll(polled)));
    }

    /**
     * Runs the action only for the present drain. One may have ended, or been called off, while its timer or its look
     * at the work was under way.
     */
    private synchronized void ifCurrent(LeadershipDrain changed, Runnable change) {
        if (drain == changed) {
            change.run();
            step();
        }
    }

    private void instructEngine(ElectionConditions now) {
        LeadershipDrain running = state == ElectionState.DRAINING ? drain : null;
        boolean observe = state == ElectionState.OBSERVING || (running != null && now.takesPart());
        Order next = new Order(state.competes(), observe, running == null ? NOTHING_TO_DRAIN : running.drained());
        if (!next.equals(order)) {
            order = next;
            if (next.compete()) {
                port.compete();
            } else {
                port.leave(next.observe(), next.drained());
            }
        }
    }
}
