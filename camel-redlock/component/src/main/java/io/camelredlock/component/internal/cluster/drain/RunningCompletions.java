// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.engine.CallAwaitedAtStop;
import io.camelredlock.component.internal.support.engine.GracefulStop;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.Service;
import org.apache.camel.ShutdownRunningTask;
import org.apache.camel.spi.CamelInternalProcessorAdvice;
import org.apache.camel.spi.InternalProcessor;
import org.apache.camel.spi.ShutdownAware;
import org.apache.camel.spi.UnitOfWork;
import org.apache.camel.support.SynchronizationAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Counts the exchanges that have left a clustered route, but whose completions still move a file or acknowledge a
 * message. Camel's counter of the route drops them before that. Thread-safe.
 *
 * <p>An exchange of the route's own consumer counts from its last step to its last completion. That of a caller counts
 * only while its completions run, because its further steps are no work of this namespace. An Error makes Camel skip
 * the remaining completions, so an exchange counts for at most Camel's shutdown timeout, and only in the term in which
 * it began. The count includes the {@link ResequencedItems}, whose exchanges have left the route too.
 *
 * <p>It also counts the exchanges in the steps by their term, and the {@link LeadersCopies}, for the claim after an
 * outage.
 *
 * <p>A drain waits for {@link #count}. Camel's stop of the route waits too, because a completion may need the
 * consumer's connection. It does not wait for a completion whose own thread stops routes. A completion may also wait
 * for another thread that does so, which nothing shows. So that stop waits only a short time for the completions that
 * were running when it began.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
public final class RunningCompletions
        implements CamelInternalProcessorAdvice<RunningCompletions.Entry>, Service, ShutdownAware {

    /** The terms of one cluster service. */
    public interface Terms {

        /** Returns the fencing token of the lease that this member holds for the namespace, or 0. */
        long tokenOf(String namespace);
    }

    /**
     * How an exchange has entered the route.
     *
     * @param term the present term then, or 0 on a follower
     * @param steps the count of running exchanges that includes it
     */
    public record Entry(long term, TermSteps steps) {}

    /** The exchanges of one term that are in the steps of the route. */
    public record TermSteps(long term, AtomicInteger count) {}

    /**
     * How long the stop of a route waits for a completion that may itself be waiting for that stop. Camel asks once a
     * second, so this comes to three seconds.
     */
    private static final Duration WAIT_FOR_POSSIBLE_CALLER = Duration.ofMillis(2_500);

    private final Route route;
    private final List<String> namespaces;
    private final LongSupplier clock;
    private final CutExchangeWarning cutWarning;

    /**
     * Whether other routes call this one. Its exchanges then count only while their completions run, because a caller
     * may send a copy whose unit of work has ended with its original, and runs no completion any more.
     */
    private final boolean isCalled;

    private final Set<Terms> services = new CopyOnWriteArraySet<>();

    /** The exchanges that count, the oldest first. Guarded by this. */
    private final Set<LastCompletion> running = new LinkedHashSet<>();

    /** Of the latest term in which an exchange began. */
    private final AtomicReference<TermSteps> latest = new AtomicReference<>(new TermSteps(0, new AtomicInteger()));

    private volatile List<ResequencedItems> resequencers = List.of();
    private volatile @Nullable Thread contextStopper;

    private RunningCompletions(
            Route route, List<String> namespaces, LongSupplier clock, Predicate<Route> wasDelegateLeftOpen) {
        this.route = route;
        this.namespaces = namespaces;
        this.clock = clock;
        this.cutWarning = new CutExchangeWarning(route, this::term, wasDelegateLeftOpen);
        this.isCalled = EndpointInspector.isOf(route.getEndpoint(), "direct", "kamelet");
    }

    /**
     * Adds the counter to a clustered route. Call this before each start of the route's consumer, because a restart
     * keeps the route's advice, but drops its services.
     */
    public static void attachTo(Route route, Terms service, LongSupplier clock, Predicate<Route> wasDelegateLeftOpen) {
        List<String> namespaces = RouteNamespaces.namespacesOf(route).distinct().toList();
        if (!namespaces.isEmpty() && route.getProcessor() instanceof InternalProcessor steps) {
            RunningCompletions known = of(route);
            if (known == null) {
                known = new RunningCompletions(route, namespaces, clock, wasDelegateLeftOpen);
                steps.addAdvice(known);
                known.resequencers = ResequencedItems.attachTo(route, known, clock);
            }
            known.services.add(service);
            known.contextStopper = null;
            if (!route.getServices().contains(known)) {
                route.getServices().add(known);
            }
        }
    }

    static @Nullable RunningCompletions of(Route route) {
        return route.getProcessor() instanceof InternalProcessor steps
                ? steps.getAdvice(RunningCompletions.class)
                : null;
    }

    /**
     * Notes which thread stops the context, because a completion on that thread must not be waited for. Call this on
     * that thread.
     */
    public static void contextStops(Route route) {
        RunningCompletions known = of(route);
        if (known != null && known.contextStopper == null) {
            known.contextStopper = Thread.currentThread();
        }
    }

    /** Counts the exchanges for which the release of the lease waits. */
    static int count(Route route) {
        RunningCompletions known = of(route);
        return known == null ? 0 : known.count(false);
    }

    /** Counts the exchanges for which the stop of the consumer waits. */
    static int beforeStop(Route route) {
        RunningCompletions known = of(route);
        return known == null ? 0 : known.count(true);
    }

    /** Counts one step of a copy among those of the present term, until the returned callback has run. */
    AsyncCallback beginStep(AsyncCallback callback) {
        AtomicInteger count = countIn(term()).count();
        return done -> {
            count.decrementAndGet();
            callback.done(done);
        };
    }

    /**
     * Whether an exchange of the term with this token runs a step or a completion, even if that term is over. If the
     * token does not tell the route's terms apart, as without fencing or with several leaderships, any running step
     * counts, and the answer is otherwise empty.
     */
    static Optional<Boolean> isBusyInTerm(Route route, long token) {
        RunningCompletions known = of(route);
        if (known == null) {
            return Optional.empty();
        }
        TermSteps steps = Objects.requireNonNull(known.latest.get());
        if (token == 0 || known.namespaces.size() > 1 || known.services.size() > 1) {
            return steps.count().get() > 0 ? Optional.of(true) : Optional.empty();
        }
        return Optional.of((steps.term() == token && steps.count().get() > 0)
                || known.unexpired().stream().anyMatch(each -> each.term == token));
    }

    private int count(boolean beforeStop) {
        long term = term();
        int count = resequencers.stream()
                .mapToInt(items -> items.count(thread -> waitsForStop(thread, beforeStop)))
                .sum();
        for (LastCompletion each : unexpired()) {
            if (each.term == term
                    && !waitsForStop(each.thread, beforeStop)
                    && !(beforeStop && each.mayWaitForStopOfRoute())) {
                count++;
            }
        }
        return count;
    }

    /** Whether the thread waits for the stop of the context or, if that matters, for the stop of a route. */
    private boolean waitsForStop(Thread thread, boolean ofRouteToo) {
        boolean contextStops = contextStopper != null;
        return (contextStops && (thread.equals(contextStopper) || CallAwaitedAtStop.isEndingApplication(thread)))
                || (ofRouteToo && CallAwaitedAtStop.stopsRoutes(thread))
                || ((contextStops || ofRouteToo) && CallAwaitedAtStop.waitsForLockOfContext(thread));
    }

    /** Returns a number that changes with each term, and is 0 on a follower. */
    private long term() {
        long sum = 0;
        for (Terms service : services) {
            for (String namespace : namespaces) {
                sum += service.tokenOf(namespace);
            }
        }
        return sum;
    }

    private synchronized List<LastCompletion> unexpired() {
        dropExpired();
        return List.copyOf(running);
    }

    private synchronized void begin(LastCompletion last) {
        dropExpired();
        last.thread = Thread.currentThread();
        last.sinceNanos = clock.getAsLong();
        running.add(last);
    }

    private synchronized void end(LastCompletion last) {
        running.remove(last);
    }

    private void dropExpired() {
        Iterator<LastCompletion> oldest = running.iterator();
        while (oldest.hasNext() && clock.getAsLong() - oldest.next().sinceNanos > timeoutNanos()) {
            oldest.remove();
        }
    }

    private long timeoutNanos() {
        return TimeUnit.NANOSECONDS.convert(GracefulStop.shutdownTimeout(route.getCamelContext()));
    }

    @Override
    public Entry before(Exchange exchange) {
        long term = term();
        return new Entry(term, countIn(term));
    }

    /** Adds one to the count of the term, and returns that count. */
    private TermSteps countIn(long term) {
        TermSteps steps = Objects.requireNonNull(latest.get());
        if (term != 0 && term != steps.term()) {
            steps = latest.updateAndGet(last -> term == last.term() ? last : new TermSteps(term, new AtomicInteger()));
        }
        // A consumer that is about to stop still works for the ended term. Other routes also run on a follower.
        if (term == 0 && !RouteNamespaces.stopsWithLeadership(route)) {
            steps = new TermSteps(0, new AtomicInteger());
        }
        steps.count().incrementAndGet();
        return steps;
    }

    /**
     * Has the exchange counted until its last completion. Camel runs this before it drops the exchange from its own
     * counter, because this advice was added later.
     */
    @Override
    public void after(Exchange exchange, @Nullable Entry entry) {
        if (entry != null) {
            try {
                countCompletions(exchange, entry.term());
            } finally {
                entry.steps().count().decrementAndGet();
            }
        }
    }

    private void countCompletions(Exchange exchange, long term) {
        UnitOfWork unit = exchange.getUnitOfWork();
        if (unit == null || term == 0) {
            return;
        }
        cutWarning.check(exchange, term);
        LastCompletion last = new LastCompletion(term);
        if (!isCalled && unit.routeStackLevel() <= 1) {
            unit.addSynchronization(last);
            begin(last);
        } else {
            FirstCompletion first = new FirstCompletion(this, last);
            if (!unit.containsSynchronization(first)) { // the caller may loop
                unit.addSynchronization(last);
                unit.addSynchronization(first);
            }
        }
    }

    @Override
    public void prepareShutdown(boolean suspendOnly, boolean forced) {
        long end = clock.getAsLong() + Math.min(WAIT_FOR_POSSIBLE_CALLER.toNanos(), timeoutNanos() / 2);
        for (LastCompletion each : unexpired()) {
            if (contextStopper == null && each.stopGoesOnNanos == null) {
                each.stopGoesOnNanos = end;
            }
        }
    }

    @Override
    public int getPendingExchangesSize() {
        return count(true);
    }

    @Override
    public boolean deferShutdown(ShutdownRunningTask task) {
        return false;
    }

    @Override
    public void start() {}

    @Override
    public void stop() {}

    /** Stands for one exchange, and runs after all its other completions. */
    private final class LastCompletion extends SynchronizationAdapter {

        private final long term;
        private volatile Thread thread = Thread.currentThread();
        private volatile @Nullable Long stopGoesOnNanos;
        private long sinceNanos;

        LastCompletion(long term) {
            this.term = term;
        }

        boolean mayWaitForStopOfRoute() {
            Long end = stopGoesOnNanos;
            return end != null && clock.getAsLong() - end >= 0;
        }

        @Override
        public void onDone(Exchange exchange) {
            end(this);
        }

        @Override
        public boolean allowHandover() {
            return false;
        }

        @Override
        public int getOrder() {
            return Integer.MAX_VALUE; // beyond Camel's LOWEST
        }
    }

    /**
     * Begins the count for an exchange of a calling route, before all its other completions. Instances for the same
     * route and term are equal, so a caller that loops adds only one.
     */
    private static final class FirstCompletion extends SynchronizationAdapter {

        private final RunningCompletions counter;
        private final LastCompletion last;

        FirstCompletion(RunningCompletions counter, LastCompletion last) {
            this.counter = counter;
            this.last = last;
        }

        @Override
        public void onDone(Exchange exchange) {
            counter.begin(last);
        }

        @Override
        public boolean allowHandover() {
            return false;
        }

        @Override
        public int getOrder() {
            return HIGHEST;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof FirstCompletion first && first.counter == counter && first.last.term == last.term;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(last.term);
        }
    }
}
