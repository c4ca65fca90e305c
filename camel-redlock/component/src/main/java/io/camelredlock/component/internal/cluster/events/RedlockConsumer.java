// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.events;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockEvent;
import io.camelredlock.component.internal.support.engine.CallAwaitedAtStop;
import io.camelredlock.component.internal.support.engine.CoalescingTask;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Message;
import org.apache.camel.Processor;
import org.apache.camel.Route;
import org.apache.camel.spi.InflightRepository;
import org.apache.camel.spi.UnitOfWork;
import org.apache.camel.support.DefaultConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The consumer of {@code from("redlock:...")}. It creates an exchange for each change of a namespace, in order. It
 * compares states instead of queueing events, so a slow route skips intermediate states.
 */
public final class RedlockConsumer extends DefaultConsumer {

    private final String namespace;
    private final boolean hasInitialEvent;
    private final Function<Runnable, NamespaceWatch> watches;
    private final CoalescingTask delivery = new CoalescingTask("deliver a leadership event", this::deliver);

    private volatile @Nullable NamespaceWatch watch;
    private volatile @Nullable NamespaceSnapshot delivered;

    /** Whether the route handles an event from before the member began to stop. */
    private volatile boolean isAtEarlierEvent;

    private final AtomicReference<@Nullable Exchange> running = new AtomicReference<>();

    public RedlockConsumer(
            Endpoint endpoint,
            Processor processor,
            String namespace,
            boolean hasInitialEvent,
            Function<Runnable, NamespaceWatch> watches) {
        super(endpoint, processor);
        this.namespace = namespace;
        this.hasInitialEvent = hasInitialEvent;
        this.watches = watches;
    }

    @Override
    protected void doStart() throws Exception {
        super.doStart();
        NamespaceWatch started = watch == null ? watches.apply(this::signal) : watch;
        watch = started;
        // Take the baseline now: the first task may run after further changes and would miss them.
        delivered = hasInitialEvent ? null : started.state();
        started.feeds(
                new CallAwaitedAtStop(
                        getEndpoint().getCamelContext(),
                        "the route " + getRouteId(),
                        () -> (!started.holdsLossBack() && delivery.isSettled()) || dropIfEndingApplication(),
                        delivery::thread),
                () -> isAtEarlierEvent);
        started.start();
        signal();
    }

    @Override
    protected void doStop() throws Exception {
        Optional.ofNullable(watch).ifPresent(NamespaceWatch::stop);
        super.doStop();
    }

    @Override
    protected void doResume() throws Exception {
        super.doResume();
        signal();
    }

    private void signal() {
        Optional.ofNullable(watch).ifPresent(open -> delivery.signal(open.routeThreads()));
    }

    private void deliver() {
        NamespaceWatch open = watch;
        if (open == null || !isRunAllowed() || isSuspendingOrSuspended()) {
            return;
        }
        NamespaceSnapshot now = open.state();
        if (open.holdsLossBack()) {
            return;
        }
        isAtEarlierEvent = !open.isMemberLeaving(); // after the state, so that the stop's loss never counts as earlier
        NamespaceSnapshot before = delivered;
        delivered = now;
        for (NamespaceSnapshot.Change change : before == null ? now.all() : before.changesTo(now)) {
            process(exchange(change, now));
        }
    }

    /**
     * Returns whether the route's own thread is ending the application, and then removes its exchange from Camel's
     * counters. A route may answer the loss that way. Its exchange then waits for Camel's stop, so the stop must not
     * wait for it.
     */
    private boolean dropIfEndingApplication() {
        if (delivery.thread().filter(CallAwaitedAtStop::isEndingApplication).isEmpty()) {
            return false;
        }
        Exchange stuck = running.getAndSet(null);
        UnitOfWork work = stuck == null ? null : stuck.getUnitOfWork();
        if (work != null) {
            InflightRepository inflight = getEndpoint().getCamelContext().getInflightRepository();
            for (Route route = work.popRoute(); route != null; route = work.popRoute()) {
                inflight.remove(stuck, route.getRouteId());
            }
            inflight.remove(stuck);
        }
        return true;
    }

    private Exchange exchange(NamespaceSnapshot.Change change, NamespaceSnapshot now) {
        Exchange exchange = createExchange(false);
        Message message = exchange.getMessage();
        message.setBody(change.event().name());
        message.setHeader(RedlockConstants.EVENT, change.event().name());
        message.setHeader(RedlockConstants.RESOURCE, namespace);
        change.member().ifPresent(member -> message.setHeader(RedlockConstants.MEMBER, member));
        now.leader().ifPresent(leader -> message.setHeader(RedlockConstants.LEADER, leader));
        if (change.event() == RedlockEvent.gained) {
            now.fencingToken().ifPresent(token -> message.setHeader(RedlockConstants.FENCING_TOKEN, token));
        }
        return exchange;
    }

    private void process(Exchange exchange) {
        running.set(exchange);
        try {
            getProcessor().process(exchange);
        } catch (Exception failed) {
            exchange.setException(failed);
        }
        running.set(null);
        if (exchange.getException() != null) {
            getExceptionHandler()
                    .handleException("Failed to process a leadership event", exchange, exchange.getException());
        }
        releaseExchange(exchange, false);
    }
}
