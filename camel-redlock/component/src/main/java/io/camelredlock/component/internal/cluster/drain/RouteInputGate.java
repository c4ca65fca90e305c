// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import io.camelredlock.component.internal.support.camel.HiddenRouteOptions;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import io.camelredlock.component.internal.support.routes.ConsumerStopOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.camel.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.Route;
import org.apache.camel.ShutdownRoute;
import org.apache.camel.StatefulService;
import org.apache.camel.Suspendable;
import org.apache.camel.SuspendableService;
import org.apache.camel.processor.aggregate.AggregateProcessor;
import org.apache.camel.spi.HostedService;
import org.apache.camel.spi.ShutdownAware;
import org.apache.camel.support.service.ServiceHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the input of a route for a drain, so that the route takes no new work while it finishes the rest. It does so
 * as Camel's shutdown does, but leaves the steps running, and can open the input again if the drain is called off.
 * Thread-safe.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
final class RouteInputGate {

    /** How a consumer has been asked to finish. */
    private enum Closing {
        SUSPENDED,
        /** It stops after its work, because it or its route defers the stop. */
        DEFERRED,
        /** {@link EarlyConsumerStop} stops it, and leaves the steps running. */
        STOPPED,
        /** It goes on consuming, so its work may never end. */
        IMPOSSIBLE
    }

    private static final Logger LOG = LoggerFactory.getLogger(RouteInputGate.class);

    private final Route route;
    private final Supplier<@Nullable Object> consumers;
    private final ShutdownRoute configured;
    private final EarlyConsumerStop earlyStop;
    private final Optional<SkippedTickWarning> ticks;
    private final Map<AggregateProcessor, Boolean> forces = new ConcurrentHashMap<>();

    /**
     * The steps that still hold messages after their exchanges have ended, as an aggregator or a wire tap does. A stop
     * must wait for them.
     */
    private final List<ShutdownAware> steps;

    private volatile boolean stopping;
    private volatile boolean givingUp;
    private volatile boolean contextStops;

    /** The consumer that has been asked to finish. */
    private volatile @Nullable Object askedConsumer;

    private volatile Closing closing = Closing.IMPOSSIBLE;

    /** The supplier returns the present consumer, which changes with each term. */
    RouteInputGate(Route route, Supplier<@Nullable Object> consumers, Optional<SkippedTickWarning> ticks) {
        this.route = route;
        this.consumers = consumers;
        this.ticks = ticks;
        this.earlyStop = new EarlyConsumerStop(route);
        this.configured = route.getShutdownRoute();
        this.steps = route.getServices().stream()
                .filter(service -> service instanceof Processor && service instanceof ShutdownAware)
                .map(ShutdownAware.class::cast)
                .toList();
    }

    EarlyConsumerStop earlyStop() {
        return earlyStop;
    }

    /** Empty unless the route is behind {@code master:}. */
    Optional<SkippedTickWarning> ticks() {
        return ticks;
    }

    /**
     * Whether the last consumer was left open because it cannot be suspended, also after its term.
     */
    boolean wasLeftOpen() {
        Object asked = askedConsumer;
        return asked != null && closing == Closing.IMPOSSIBLE && !(asked instanceof Suspendable);
    }

    /** Says whether the route is stopping, which takes effect at once. */
    void setStopping(boolean stopping) {
        this.stopping = stopping;
        adjust();
    }

    /** Closes the input at once. Camel announces its stop before the context's status shows it. */
    void contextStops() {
        contextStops = true;
        setStopping(true);
    }

    /** Says whether the member is giving up the leadership, which takes effect at the next {@link #advance}. */
    void setGivingUp(boolean givingUp) {
        this.givingUp = givingUp;
    }

    /** Tells the exchanges that wait for a lock whether a drain will cut them off at its timeout. */
    void setFinalDrain(boolean isFinal) {
        RouteStopState.setFinalDrain(route, isFinal);
    }

    boolean isClosing() {
        return stopping || givingUp;
    }

    /** Whether the present consumer has been asked to finish. */
    @SuppressWarnings("ReferenceEquality")
    boolean isFinishing() {
        Object asked = askedConsumer;
        return asked != null && asked == consumers.get();
    }

    /** Whether a running consumer has not been asked to finish yet. */
    boolean isOpen() {
        Object consumer = consumers.get();
        return !isFinishing() && (ServiceHelper.isStarted(consumer) || earlyStop.hasClosed(consumer));
    }

    /** Whether the consumer starts no more work. */
    boolean isClosed() {
        return isFinishing()
                && askedConsumer instanceof StatefulService consumer
                && (consumer.isSuspended() || consumer.isStopping() || consumer.isStopped());
    }

    /** Whether the consumer has been asked to finish, and its work will end. */
    boolean canFinish() {
        return isFinishing() && closing != Closing.IMPOSSIBLE;
    }

    /** Counts the exchanges and messages that a stop of the consumer would lose; 0 unless it is finishing. */
    int unfinished() {
        if (!isFinishing()) {
            return 0;
        }
        int running = running();
        return running > 0 ? running : heldMessages(); // the repositories are asked only when their answer matters
    }

    boolean hasAggregator() {
        return steps.stream().anyMatch(AggregateProcessor.class::isInstance);
    }

    private int running() {
        if (!canFinish()) {
            return 0;
        }
        boolean hasYetToStop =
                closing == Closing.STOPPED && (earlyStop.isUnderWay() || !ServiceHelper.isStopped(askedConsumer));
        return (hasYetToStop ? 1 : 0) + exchangesOf(askedConsumer);
    }

    private int exchangesOf(@Nullable Object consumer) {
        int pending = consumer instanceof ShutdownAware aware ? aware.getPendingExchangesSize() : 0;
        return pending
                + route.getCamelContext().getInflightRepository().size(route.getRouteId())
                + (stopping ? RunningCompletions.beforeStop(route) : RunningCompletions.count(route));
    }

    /** Suspends or resumes the consumer, and completes aggregators after the last exchange. May block. */
    void advance() {
        adjust();
        if (isFinishing() && running() == 0) {
            forceCompletion();
        }
    }

    /** Suspends or resumes the consumer. May block. */
    synchronized void adjust() {
        Object consumer = consumers.get();
        boolean wanted = isClosing();
        boolean mayHaveWork = ServiceHelper.isStarted(consumer)
                || ServiceHelper.isSuspended(consumer)
                || earlyStop.hasClosed(consumer);
        if (wanted && !isFinishing() && mayHaveWork) {
            closing = close(consumer);
            askedConsumer = consumer;
        } else if (wanted && isFinishing() && closing == Closing.STOPPED && consumer instanceof Consumer stopped) {
            earlyStop.begin(stopped); // it may have been starting
        } else if (!wanted && isFinishing()) {
            resume(consumer);
        } else if (!wanted) {
            ticks.ifPresent(SkippedTickWarning::forget);
        }
    }

    /**
     * Asks the consumer to finish, and returns how. A deferred consumer, such as that of {@code seda:}, keeps
     * consuming, because other routes may feed it. The call of {@code deferShutdown} also tells a polling consumer
     * whether to complete its batch.
     */
    private Closing close(@Nullable Object consumer) {
        if (earlyStop.hasClosed(consumer)) {
            return Closing.STOPPED;
        }
        if (configured == ShutdownRoute.Defer
                || (consumer instanceof ShutdownAware aware && aware.deferShutdown(route.getShutdownRunningTask()))) {
            return Closing.DEFERRED;
        }
        if (consumer instanceof Suspendable) {
            return suspend(consumer) ? Closing.SUSPENDED : Closing.IMPOSSIBLE;
        }
        if (consumer instanceof Consumer running && ConsumerStopOrder.isFirst(route, isServer(running))) {
            earlyStop.begin(running);
            return Closing.STOPPED;
        }
        return Closing.IMPOSSIBLE;
    }

    private static boolean isServer(Consumer consumer) {
        return consumer instanceof HostedService hosted && hosted.isHostedService();
    }

    private boolean suspend(Object consumer) {
        try {
            if (ServiceHelper.suspendService(consumer)) {
                firesNoMore(consumer);
            }
            return true;
        } catch (RuntimeException failed) {
            LOG.warn(
                    "Cannot suspend the consumer of route {}; its running exchanges may fail",
                    route.getRouteId(),
                    failed);
            return false;
        }
    }

    /**
     * Notes the next tick of a closed consumer, for the {@link SkippedTickWarning}. It notes none if somebody stops
     * this route alone, because the member may then lead for days. May block.
     */
    private void firesNoMore(Object consumer) {
        if (givingUp || contextStops || route.getCamelContext().isSuspending()) {
            ticks.ifPresent(warning -> warning.closed(consumer));
        }
    }

    private void resume(@Nullable Object consumer) {
        askedConsumer = null;
        if (consumer instanceof ShutdownAware aware) {
            aware.prepareShutdown(true, false); // makes a polling consumer forget the shutdown
        }
        if (consumer instanceof SuspendableService suspended && suspended.isSuspended()) {
            suspended.resume();
            ticks.ifPresent(SkippedTickWarning::resumed);
        } else if (closing == Closing.DEFERRED
                && configured != ShutdownRoute.Defer
                && consumer instanceof Consumer deferred) {
            DeafConsumerRestart.Request request = new DeafConsumerRestart.Request(
                    deferred, earlyStop, () -> deferred.equals(consumers.get()), () -> exchangesOf(deferred) == 0);
            DeafConsumerRestart.of(route).ifPresent(restart -> restart.request(request));
        }
    }

    /** Counts what an orderly stop must deliver. Camel's own count omits the groups that are being delivered. */
    private int heldMessages() {
        int count = 0;
        for (ShutdownAware step : steps) {
            count += step.getPendingExchangesSize();
            if (step instanceof AggregateProcessor aggregator) {
                count += groupsToForce(aggregator).size() + aggregator.getInProgressCompleteExchanges();
            }
        }
        return count;
    }

    /** Delivers the groups of the aggregators with {@code forceCompletionOnStop}. May block until they are done. */
    private void forceCompletion() {
        for (ShutdownAware step : steps) {
            if (step instanceof AggregateProcessor aggregator) {
                groupsToForce(aggregator).forEach(aggregator::forceCompletionOfGroup);
            }
        }
    }

    private Set<String> groupsToForce(AggregateProcessor aggregator) {
        Set<String> groups =
                forces.computeIfAbsent(aggregator, first -> HiddenRouteOptions.forcesCompletion(route, first))
                        ? aggregator.getAggregationRepository().getKeys()
                        : null;
        return groups == null ? Set.of() : groups;
    }
}
