// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.internal.outline.ConsumerProfile;
import io.camelredlock.component.internal.outline.ConsumerProfile.Trait;
import io.camelredlock.component.internal.routes.Endpoints;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.TakeoverPendingException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.NamedNode;
import org.apache.camel.model.TransactedDefinition;

/**
 * What an outage would do to the items of one route.
 *
 * @param warnings how the route can lose an item, each with its workaround
 * @param returnsAtStop whether an item goes back to its source if a stop ends its wait for a lock
 * @param returnsToNextLeader whether it does if its exchange fails with the end of a leadership, unless
 *     {@link Terms#skipsAfterTerm} objects at that moment
 * @param ofConsumer the limit that the consumer's own transaction sets
 * @param ofDelivery ends a wait before the source delivers the item again, unless the route would then lose it
 * @param holdsTransaction whether an exchange that is held back keeps a transaction open
 * @param holdingComponents the components whose steps in this route have no timeout
 */
record OutageOutlook(
        ConsumerProfile consumer,
        List<String> warnings,
        boolean returnsAtStop,
        boolean returnsToNextLeader,
        Limit ofConsumer,
        Limit ofDelivery,
        Limit ofTransactions,
        boolean holdsTransaction,
        List<String> holdingComponents) {

    static OutageOutlook of(CalledRoutes model, ConsumerProfile source, boolean isLed) {
        Catchers catchers = new Catchers(model);
        List<NamedNode> steps = model.steps();
        List<NamedNode> locks =
                steps.stream().filter(step -> model.asLock(step).isPresent()).toList();
        List<NamedNode> underLease =
                steps.stream().dropWhile(step -> !model.takesLease(step)).toList();
        List<Catchers.Catcher> ofLease = catchers.of(LeaseLostException.class, steps, underLease);
        List<Catchers.Catcher> ofTerm = isLed ? catchers.of(LeadershipLostException.class, steps, steps) : List.of();
        boolean reachesConsumer = !locks.isEmpty()
                && steps.stream().noneMatch(model::detachesLock)
                && catchers.of(QuorumUnreachableException.class, steps, locks).isEmpty()
                && catchers.of(TakeoverPendingException.class, steps, locks).isEmpty();
        // A former leader finishes the item of a paused consumer, but a lost lease and the leadership policy fail it.
        boolean failsWhilePaused = !underLease.isEmpty() || Leadership.hasPolicy(model.route());
        return new OutageOutlook(
                source,
                isLed || !underLease.isEmpty() ? warnings(source, isLed, failsWhilePaused, ofLease, ofTerm) : List.of(),
                reachesConsumer
                        && source.has(Trait.REDELIVERS)
                        && source.lossWhilePaused().isEmpty(),
                isLed && ofTerm.isEmpty() && source.has(Trait.REDELIVERS),
                ofConsumer(model.route().getEndpoint()),
                ofDelivery(source, !locks.isEmpty(), reachesConsumer),
                transactionsAround(locks, model)
                        .map(step ->
                                TransactionLimits.ofStep(step, model.route().getCamelContext()))
                        .reduce(Limit.HOUR, Limit::orShorter),
                holdsTransaction(model, source),
                locks.stream()
                        .flatMap(step -> model.asLock(step).stream())
                        .filter(CalledRoutes.LockStep::holdsBack)
                        .map(CalledRoutes.LockStep::component)
                        .distinct()
                        .toList());
    }

    private static Stream<TransactedDefinition> transactionsAround(List<NamedNode> locks, CalledRoutes model) {
        return model.steps().stream()
                .filter(step -> step instanceof TransactedDefinition && !Collections.disjoint(model.from(step), locks))
                .map(TransactedDefinition.class::cast);
    }

    private static boolean holdsTransaction(CalledRoutes model, ConsumerProfile source) {
        List<NamedNode> holding = model.steps().stream()
                .filter(step -> model.asLock(step)
                        .filter(CalledRoutes.LockStep::holdsBack)
                        .isPresent())
                .toList();
        return source.has(Trait.OPENS_DATABASE)
                || transactionsAround(holding, model).findAny().isPresent();
    }

    private static Limit ofConsumer(Endpoint from) {
        return Endpoints.option(from, "transactionTimeout") instanceof Integer seconds && seconds > 0
                ? Limit.ofTransaction(Duration.ofSeconds(seconds))
                : TransactionLimits.of(Endpoints.option(from, "transactionManager"), from.getCamelContext());
    }

    /** The handlers of a lock behind a computed URI are unknown, so {@link #keepsThread} is safer where it helps. */
    private static Limit ofDelivery(ConsumerProfile source, boolean hasKnownLocks, boolean reachesConsumer) {
        return source.deadline()
                .filter(deadline -> hasKnownLocks ? reachesConsumer : !source.has(Trait.RECEIVES_COPIES))
                .map(deadline -> Limit.within(deadline.time(), deadline.name()))
                .orElse(Limit.HOUR);
    }

    /** Whether an exchange that is held back must block its consumer, because copies of its item would pile up. */
    boolean keepsThread() {
        return consumer.has(Trait.RECEIVES_COPIES) && ofDelivery.equals(Limit.HOUR);
    }

    /** The exchanges of other routes stay untouched. */
    boolean needsOrigins() {
        return returnsToNextLeader || !holdingComponents.isEmpty();
    }

    private static List<String> warnings(
            ConsumerProfile source,
            boolean isLed,
            boolean failsWhilePaused,
            List<Catchers.Catcher> ofLease,
            List<Catchers.Catcher> ofTerm) {
        String durable = "its queue forgets the message. Consume from a broker, such as jms: with transacted=true";
        if (source.has(Trait.IN_MEMORY) && isLed) {
            return List.of(durable); // camel-master stops the error handlers too
        }
        if (source.has(Trait.IN_MEMORY)) {
            return ofLease.stream().anyMatch(Catchers.Catcher::isMeant)
                    ? List.of()
                    : List.of(
                            durable
                                    + ", or let onException(RedlockException.class).handled(true) send it again with a ProducerTemplate");
        }
        Stream<String> ofHandlers = Stream.concat(ofLease.stream(), ofTerm.stream())
                .filter(catcher -> !catcher.isMeant())
                .map(Catchers.Catcher::advice);
        Optional<String> ofConsumer =
                source.loss().or(() -> source.lossWhilePaused().filter(loss -> failsWhilePaused));
        return Stream.concat(ofConsumer.stream(), ofHandlers).distinct().toList();
    }
}
