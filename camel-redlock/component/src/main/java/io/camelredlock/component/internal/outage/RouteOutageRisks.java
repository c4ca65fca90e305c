// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.internal.camel.EndpointInspector;
import io.camelredlock.component.internal.outline.ConsumerProfile;
import io.camelredlock.component.internal.outline.ConsumerProfile.Trait;
import io.camelredlock.component.internal.outline.FindingId;
import io.camelredlock.component.internal.outline.OutlineStep;
import io.camelredlock.component.internal.outline.Risk;
import io.camelredlock.component.internal.outline.RouteOutline;
import io.camelredlock.component.internal.outline.StepDefinitions;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.TakeoverPendingException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;
import org.apache.camel.model.AggregationStrategyAwareDefinition;

/**
 * What an outage would do to the items of one route.
 *
 * @param warnings how the route can lose an item, each with its workaround
 * @param returnsAtStop whether an item goes back to its source if a stop ends its wait for a lock
 * @param returnsToNextLeader whether it does if its exchange fails with the end of a leadership, unless
 *     {@link ExchangeTerms#skipsAfterTerm} objects at that moment
 * @param ofConsumer the limit that the consumer's own transaction sets
 * @param ofDelivery ends a wait before the source delivers the item again, unless the route would then lose it
 * @param holdsTransaction whether an exchange that is held back keeps a transaction open
 * @param holdingComponents the components whose steps in this route have no timeout
 */
record RouteOutageRisks(
        ConsumerProfile consumer,
        List<Risk> warnings,
        boolean returnsAtStop,
        boolean returnsToNextLeader,
        HoldBackLimit ofConsumer,
        HoldBackLimit ofDelivery,
        HoldBackLimit ofTransactions,
        boolean holdsTransaction,
        List<String> holdingComponents) {

    static RouteOutageRisks of(RouteOutline outline, ConsumerProfile source, boolean isLed) {
        Route route = outline.route();
        List<OutlineStep> underLease = outline.underLease();
        List<OutlineStep> steps =
                isLed || !underLease.isEmpty() ? outline.root().reach() : List.of();
        List<OutlineStep> locks =
                steps.stream().filter(OutlineStep::isLock).toList(); // a dead letter has failed already
        SwallowingHandlers catchers = new SwallowingHandlers(steps);
        List<SwallowingHandlers.Catcher> ofLease = catchers.of(LeaseLostException.class, underLease);
        List<SwallowingHandlers.Catcher> ofTerm = isLed ? catchers.of(LeadershipLostException.class, steps) : List.of();
        boolean reachesConsumer = !locks.isEmpty()
                && steps.stream().noneMatch(RouteOutageRisks::detachesLock)
                && catchers.of(QuorumUnreachableException.class, locks).isEmpty()
                && catchers.of(TakeoverPendingException.class, locks).isEmpty();
        boolean failsWhilePaused = failsWhilePaused(outline, underLease);
        return new RouteOutageRisks(
                source,
                steps.isEmpty() ? List.of() : warnings(source, isLed, failsWhilePaused, ofLease, ofTerm),
                reachesConsumer
                        && source.has(Trait.REDELIVERS)
                        && source.lossWhilePaused().isEmpty(),
                isLed && ofTerm.isEmpty() && source.has(Trait.REDELIVERS),
                ofConsumer(route.getEndpoint()),
                ofDelivery(source, !locks.isEmpty(), reachesConsumer),
                transactionsAround(steps, lock -> true)
                        .map(step -> TransactionTimeouts.ofStep(step, route.getCamelContext()))
                        .reduce(HoldBackLimit.HOUR, HoldBackLimit::orShorter),
                source.has(Trait.OPENS_DATABASE)
                        || transactionsAround(steps, OutlineStep.Lock::holdsBack)
                                .anyMatch(step -> !TransactionTimeouts.isOfBroker(step, route)),
                outline.locks().stream()
                        .flatMap(step -> step.locks.stream())
                        .filter(OutlineStep.Lock::holdsBack)
                        .map(OutlineStep.Lock::component)
                        .distinct()
                        .toList());
    }

    /**
     * Whether an item can fail while Camel has paused its consumer. A former leader finishes such an item, but a lost
     * lease and the leadership policy fail it.
     */
    private static boolean failsWhilePaused(RouteOutline outline, List<OutlineStep> underLease) {
        return RouteLeadership.hasPolicy(outline.route())
                || (!underLease.isEmpty()
                        && outline.root().reach(step -> !step.isDetached()).stream()
                                .anyMatch(OutlineStep::takesLease));
    }

    /** Whether an exchange below the step may wait for a lock and fail without its consumer learning of it. */
    private static boolean detachesLock(OutlineStep step) {
        boolean hasStrategy = step.definition instanceof AggregationStrategyAwareDefinition<?> parts
                && (parts.getAggregationStrategyBean() != null || parts.getAggregationStrategyRef() != null);
        return (hasStrategy || step.is("wireTap", "aggregate", "resequence", "onCompletion", "circuitBreaker"))
                && step.reaches(lock -> true);
    }

    private static Stream<OutlineStep> transactionsAround(List<OutlineStep> steps, Predicate<OutlineStep.Lock> lock) {
        return steps.stream()
                .filter(step -> StepDefinitions.isTransaction(step.definition, step.bean))
                .filter(step -> step.reach(inner -> !inner.is("wireTap") && !inner.isDeadLetterChannel()).stream()
                        .flatMap(inner -> inner.locks.stream())
                        .anyMatch(lock));
    }

    private static HoldBackLimit ofConsumer(Endpoint from) {
        return EndpointInspector.option(from, "transactionTimeout") instanceof Integer seconds && seconds > 0
                ? HoldBackLimit.ofTransaction(Duration.ofSeconds(seconds))
                : TransactionTimeouts.of(EndpointInspector.option(from, "transactionManager"), from.getCamelContext());
    }

    /**
     * Returns the limit that ends a wait before the source delivers the item again. The error handlers of a lock behind
     * a computed URI are unknown, so {@link #keepsThread} is preferred where it helps.
     */
    private static HoldBackLimit ofDelivery(ConsumerProfile source, boolean hasKnownLocks, boolean reachesConsumer) {
        return source.deadline()
                .filter(deadline -> hasKnownLocks ? reachesConsumer : !source.has(Trait.RECEIVES_COPIES))
                .map(deadline -> HoldBackLimit.within(deadline.time(), deadline.name()))
                .orElse(HoldBackLimit.HOUR);
    }

    /** Whether an exchange that is held back must block its consumer, because copies of its item would pile up. */
    boolean keepsThread() {
        return consumer.has(Trait.RENEWS_ON_ITS_THREAD)
                || (consumer.has(Trait.RECEIVES_COPIES) && ofDelivery.equals(HoldBackLimit.HOUR));
    }

    HoldBackLimit limit() {
        return ofConsumer.orShorter(ofDelivery).orShorter(ofTransactions);
    }

    /** Says what it costs this route to hold its exchanges back. */
    List<Risk> costsOfWaiting(Duration takeoverWait) {
        List<Risk> costs = new ArrayList<>();
        if (holdsTransaction) {
            costs.add(new Risk(
                    FindingId.WAIT_IN_TRANSACTION,
                    "waits for a lock inside a transaction. During an outage of Redis, each waiting exchange keeps"
                            + " its database connection, so the pool can run empty",
                    "Lock first, and then call a direct: route that begins the transaction with transacted()"));
        }
        long wait = takeoverWait.toMillis();
        if (limit().time().toMillis() < wait) {
            costs.add(new Risk(
                    FindingId.SHORT_HOLD_BACK,
                    "can hold an exchange back for only " + limit().time().toMillis() + " ms, because of "
                            + limit().cause()
                            + ". After a fail-over of Redis, locks wait for " + wait
                            + " ms, so good exchanges would fail",
                    "Raise that time-out to more than " + wait * 5 / 4 + " ms, or lower maxTtl and addressLag"));
        }
        return costs;
    }

    /**
     * Whether the steps must trace each exchange back to the item of the consumer. Routes that need not do so are
     * spared the cost.
     */
    boolean needsOrigins() {
        return returnsToNextLeader || !holdingComponents.isEmpty();
    }

    private static List<Risk> warnings(
            ConsumerProfile source,
            boolean isLed,
            boolean failsWhilePaused,
            List<SwallowingHandlers.Catcher> ofLease,
            List<SwallowingHandlers.Catcher> ofTerm) {
        if (source.has(Trait.IN_MEMORY)) {
            String cure = "Consume from a broker, such as jms: with transacted=true";
            if (!isLed) { // camel-master stops the error handlers too
                cure +=
                        ", or let onException(RedlockException.class).handled(true) send it again with a ProducerTemplate."
                                + " In a split with stopOnException, that handler drops the remaining parts, so use the broker there";
            }
            return !isLed && ofLease.stream().anyMatch(SwallowingHandlers.Catcher::isMeant)
                    ? List.of()
                    : List.of(new Risk(FindingId.QUEUE_IN_MEMORY, "its queue forgets the message", cure));
        }
        Stream<Risk> ofHandlers = SwallowingHandlers.risksOf(Stream.concat(ofLease.stream(), ofTerm.stream()));
        Stream<Risk> ofConsumer = Stream.concat(
                source.losses().stream(), source.lossWhilePaused().filter(loss -> failsWhilePaused).stream());
        return Stream.concat(ofConsumer, ofHandlers).distinct().toList();
    }
}
