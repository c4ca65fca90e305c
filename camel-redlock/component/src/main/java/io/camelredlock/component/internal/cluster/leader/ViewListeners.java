// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.cluster.drain.MasterDelegate;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.engine.CallAwaitedAtStop;
import io.camelredlock.component.internal.support.engine.CoalescingTask;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Redlock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.cluster.CamelClusterMember;
import org.apache.camel.support.cluster.AbstractCamelClusterView;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the listeners of one namespace's view of each change of leader or members. The consumers of {@code
 * master:} routes and ClusteredRoutePolicy are such listeners, so these calls start and stop the routes, and a drain
 * waits until they have returned. Holds no lock during a callback, so a listener may add or remove listeners there.
 * Thread-safe.
 */
public final class ViewListeners {

    private static final Logger LOG = LoggerFactory.getLogger(ViewListeners.class);

    private final AbstractCamelClusterView view;
    private final LocalMember member;
    private final Supplier<LeaderState> state;
    private final List<ViewListener> all = new CopyOnWriteArrayList<>();
    private final AtomicInteger repeats = new AtomicInteger();
    private final AtomicInteger losses = new AtomicInteger();

    private final BooleanSupplier isHeldBack;
    private final BooleanSupplier takesWork;
    private final Supplier<Optional<LeaderElection>> election;

    ViewListeners(
            AbstractCamelClusterView view,
            LocalMember member,
            Supplier<LeaderState> state,
            BooleanSupplier isHeldBack,
            BooleanSupplier takesWork,
            Supplier<Optional<LeaderElection>> election) {
        this.election = election;
        this.isHeldBack = isHeldBack;
        this.takesWork = takesWork;
        this.view = view;
        this.member = member;
        this.state = state;
    }

    /**
     * Adds the listener. Its first call runs on the caller's thread, because ClusteredRoutePolicy needs that call to
     * decide whether a new route may start.
     */
    public void add(CamelClusterEventListener listener) {
        RouteNamespaces.check(listener, view.getNamespace());
        if (listener instanceof MasterDelegate master) {
            master.join(takesWork, this::mayStartAtOnce);
        }
        ViewListener added = new ViewListener(listener);
        if (view.isRunAllowed()) {
            added.delivery.runNow(() -> all.add(added));
        } else {
            all.add(added);
            if (view.isRunAllowed()) {
                changed(); // the view has started meanwhile, possibly without this listener
            }
        }
    }

    /** Prevents further calls. Does not wait for a running call, which may be waiting for the caller. */
    @SuppressWarnings("ReferenceEquality")
    public void remove(CamelClusterEventListener listener) {
        all.stream().filter(added -> added.listener == listener).forEach(added -> added.removed = true);
        all.removeIf(added -> added.listener == listener);
    }

    /** Notifies each listener of the changes that it has not seen. */
    public void changed() {
        member.engineIfOpen().ifPresent(open -> all.forEach(listener -> listener.delivery.signal(open.listeners())));
    }

    void followContext(long nowNanos) {
        for (ViewListener added : all) {
            if (added.listener instanceof MasterDelegate master) {
                master.follow(nowNanos);
            }
        }
    }

    private boolean isStopping() {
        return member.isLeaving() || view.getCamelContext().isStopping();
    }

    /**
     * Tells the listeners that the leadership is lost. In a stopping context only those of the application hear it,
     * because Camel stops the routes of its own listeners anyway.
     */
    void lost() {
        losses.incrementAndGet();
        if (isStopping()) {
            member.engineIfOpen()
                    .ifPresent(open -> all.stream()
                            .filter(listener -> listener.isOfApplication)
                            .forEach(listener -> listener.delivery.signal(open.listeners())));
            return;
        }
        repeat(); // a running callback reads the view itself, so it may have seen a state other than the recorded one
    }

    /** Other listeners may need a moment to prepare what the routes need. */
    private boolean mayStartAtOnce() {
        return all.stream().allMatch(added -> added.listener instanceof MasterDelegate)
                && election.get()
                        .filter(known -> known.heldFencingToken().stream().anyMatch(known::followsRelease))
                        .isPresent();
    }

    /** Whether all listeners have seen all changes and have returned, except those that a stopping context blocks. */
    boolean areSettled() {
        return all.stream().allMatch(listener -> listener.isSettled() || (listener.isOfApplication && isStopping()))
                && (!isStopping()
                        || Stream.concat(ofApplication(), routesFromRedlock()).allMatch(CallAwaitedAtStop::isOver));
    }

    /**
     * Returns the calls that report a loss to the application's listeners, which are all but those of {@code master:}
     * and ClusteredRoutePolicy.
     */
    public Stream<CallAwaitedAtStop> ofApplication() {
        return all.stream()
                .filter(listener -> listener.isOfApplication)
                .map(listener -> new CallAwaitedAtStop(
                        view.getCamelContext(),
                        "a listener of namespace '" + SafeText.line(view.getNamespace()) + "'",
                        listener::hasAnsweredLosses,
                        listener.delivery::thread));
    }

    /** Names, for operators, the application's listeners that have not yet returned from the news of a loss. */
    List<String> busyOfApplication() {
        return all.stream()
                .filter(added -> added.isOfApplication && !added.hasAnsweredLosses())
                .map(added -> "a listener of the application ("
                        + added.listener.getClass().getName() + ")")
                .toList();
    }

    /**
     * Returns the ClusteredRoutePolicies that start or stop routes on their own threads. Camel's stop would miss a
     * starting route.
     */
    public Stream<CallAwaitedAtStop> busyPolicies() {
        return all.stream()
                .map(added -> added.listener)
                .filter(RouteNamespaces::isPolicyBusy)
                .map(listener -> new CallAwaitedAtStop(
                        view.getCamelContext(),
                        "the ClusteredRoutePolicy of namespace '" + SafeText.line(view.getNamespace()) + "'",
                        () -> !RouteNamespaces.isPolicyBusy(listener),
                        Optional::empty));
    }

    /**
     * Returns the calls in which a {@code master:} consumer or a ClusteredRoutePolicy may still stop routes after a
     * loss. Under a lease it leaves out a policy that starts its routes, because those will work when the start ends.
     */
    Set<?> stopsOfRoutes(boolean hasLease) {
        return all.stream()
                .filter(added ->
                        !added.isOfApplication && !(hasLease && RouteNamespaces.isPolicyLeading(added.listener)))
                .map(ViewListener::presentCall) // first, so that a call that ends meanwhile is not taken for the next
                .filter(call -> !call.listener().hasAnsweredLosses())
                .collect(Collectors.toSet());
    }

    /** Whether a route from {@code redlock:} listens. */
    boolean includeRoute() {
        return routeListeners().findAny().isPresent();
    }

    /**
     * Keeps all news from the routes from {@code redlock:} until {@link #tellRoutes}. Returns false if there are none.
     */
    public boolean holdRoutesBack() {
        routeListeners().forEach(RedlockConsumerListener::holdLossBack);
        return includeRoute();
    }

    /** Tells the routes from {@code redlock:} the present state, although the other listeners are held back. */
    public List<CallAwaitedAtStop> tellRoutes() {
        routeListeners().forEach(RedlockConsumerListener::tellLoss);
        Redlock engine = member.engine().redlock();
        long end = engine.ticker().nanos() + engine.options().ttl().toNanos();
        return routeListeners()
                .flatMap(listener ->
                        listener.routeBeforeCamelStops(() -> engine.ticker().nanos() - end >= 0).stream())
                .toList();
    }

    private Stream<CallAwaitedAtStop> routesFromRedlock() {
        return routeListeners().flatMap(listener -> listener.route().stream());
    }

    private Stream<RedlockConsumerListener> routeListeners() {
        return all.stream()
                .map(added -> added.listener)
                .filter(RedlockConsumerListener.class::isInstance)
                .map(RedlockConsumerListener.class::cast);
    }

    private void repeat() {
        repeats.incrementAndGet();
        changed();
    }

    /** A state for a listener. A higher value of {@code repeats} makes the listener receive the same state again. */
    private record Update(LeaderState state, int repeats) {}

    /** Tells one call of a listener, or one task of its policy's thread, from the next. */
    private record Call(ViewListener listener, long finishedBefore) {}

    /**
     * One listener of a view. It receives the current state, one call at a time, and skips states that it was too slow
     * for. One queue per view would let the slowest listener delay all others.
     */
    private final class ViewListener {

        private final CamelClusterEventListener listener;
        private final CoalescingTask delivery;
        private final boolean isOfApplication;
        private final AtomicLong finishedCalls = new AtomicLong();
        private volatile boolean removed;
        private volatile int answeredLosses = losses.get();
        private @Nullable Update delivered;
        private Map<String, CamelClusterMember> knownMembers = Map.of();

        ViewListener(CamelClusterEventListener listener) {
            this.listener = listener;
            this.isOfApplication = !(listener instanceof MasterDelegate) && !RouteNamespaces.isPolicyListener(listener);
            this.delivery = new CoalescingTask(
                    "deliver a leadership event", () -> member.listenerCalls().run(listener, this::deliver));
        }

        private void deliver() {
            int lossesSoFar = losses.get(); // before the state, which then shows all of them
            Update update = new Update(state.get(), repeats.get());
            if (removed || isHeldBack.getAsBoolean()) {
                return;
            }
            if (isStopping()) {
                deliverLastLoss(lossesSoFar, update);
            } else {
                deliverChanges(update);
            }
            answeredLosses = lossesSoFar;
            finishedCalls.incrementAndGet();
        }

        Call presentCall() {
            return new Call(
                    this,
                    RouteNamespaces.threadOfPolicy(listener)
                            .map(ThreadPoolExecutor::getCompletedTaskCount)
                            .orElseGet(finishedCalls::get));
        }

        boolean hasAnsweredLosses() {
            return (answeredLosses == losses.get() || delivery.isSettled()) && !RouteNamespaces.isPolicyBusy(listener);
        }

        boolean isSettled() {
            return delivery.isSettled() && !RouteNamespaces.isPolicyBusy(listener);
        }

        @SuppressWarnings("NullAway") // Camel's own views also pass null while nobody leads.
        private void tell(CamelClusterEventListener.Leadership leadership) {
            leadership.leadershipChanged(view, view.getLeader().orElse(null));
        }

        private void deliverChanges(Update update) {
            if (listener instanceof MasterDelegate master && !update.equals(delivered)) {
                delivered = update;
                // A drain may have begun or been called off since the update. Neither ends the term of a consumer, and
                // after a drain that is called off no further call would begin it.
                callListener(() -> master.leadershipChanged(
                        update.state().leads() || state.get().leads()));
            }
            if (listener instanceof CamelClusterEventListener.Leadership leadership && !update.equals(delivered)) {
                delivered = update;
                callListener(() -> tell(leadership));
            }
            if (listener instanceof CamelClusterEventListener.Membership membership) {
                deliverMembers(membership);
            }
        }

        /**
         * Reports a loss that the listener has not heard of yet. A stopping member reports nothing else, because the
         * listener would start work that the stop must end again.
         */
        private void deliverLastLoss(int lossesSoFar, Update update) {
            if (isOfApplication
                    && lossesSoFar != answeredLosses
                    && !update.state().leads()
                    && listener instanceof CamelClusterEventListener.Leadership leadership) {
                delivered = update;
                callListener(() -> tell(leadership));
            }
        }

        private void deliverMembers(CamelClusterEventListener.Membership membership) {
            Map<String, CamelClusterMember> before = knownMembers;
            Map<String, CamelClusterMember> now = new LinkedHashMap<>(); // keeps the local member first
            view.getMembers().forEach(member -> now.put(member.getId(), member));
            knownMembers = now;
            before.forEach((id, member) -> {
                if (!now.containsKey(id)) {
                    callListener(() -> membership.memberRemoved(view, member));
                }
            });
            now.forEach((id, member) -> {
                if (!before.containsKey(id)) {
                    callListener(() -> membership.memberAdded(view, member));
                }
            });
        }

        private void callListener(Runnable call) {
            try {
                call.run();
            } catch (RuntimeException | Error failure) {
                LOG.warn(
                        "A listener of namespace '{}' failed; the others are not affected",
                        view.getNamespace(),
                        failure);
            }
        }
    }
}
