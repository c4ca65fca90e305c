// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.TakeoverPendingException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.camel.NamedNode;
import org.apache.camel.model.TransactedDefinition;

/**
 * What an outage would do to the items of one route.
 *
 * @param warnings how the route can lose an item, each with its way round
 * @param returnsAtStop whether an item goes back to its source if a stop ends its wait for a lock
 * @param returnsToNextLeader whether it does if its exchange fails with the end of a leadership, unless
 *     {@link Source#skipsAfterTerm} objects at that moment
 * @param holdingComponents the components whose steps in this route have no timeout
 */
record OutageOutlook(
        List<String> warnings,
        boolean returnsAtStop,
        boolean returnsToNextLeader,
        Limit ofConsumer,
        Limit ofTransactions,
        List<String> holdingComponents) {

    static OutageOutlook of(CalledRoutes model, Source source, boolean isLed) {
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
                isLed || !underLease.isEmpty() ? warnings(source, isLed, failsWhilePaused, ofLease, ofTerm) : List.of(),
                reachesConsumer && source.redeliversWhileSuspended(),
                isLed && ofTerm.isEmpty() && source.redelivers(),
                source.limit(),
                steps.stream()
                        .filter(step ->
                                step instanceof TransactedDefinition && !Collections.disjoint(model.from(step), locks))
                        .map(step -> TransactionLimits.ofStep(
                                (TransactedDefinition) step, model.route().getCamelContext()))
                        .reduce(Limit.HOUR, Limit::orShorter),
                locks.stream()
                        .flatMap(step -> model.asLock(step).stream())
                        .filter(CalledRoutes.LockStep::holdsBack)
                        .map(CalledRoutes.LockStep::component)
                        .distinct()
                        .toList());
    }

    /** The exchanges of other routes stay untouched. */
    boolean needsOrigins() {
        return returnsToNextLeader || !holdingComponents.isEmpty();
    }

    private static List<String> warnings(
            Source source,
            boolean isLed,
            boolean failsWhilePaused,
            List<Catchers.Catcher> ofLease,
            List<Catchers.Catcher> ofTerm) {
        String durable = "its queue forgets the message. Consume from a broker, such as jms: with transacted=true";
        if (source.isInMemory() && isLed) {
            return List.of(durable); // camel-master stops the error handlers too
        }
        if (source.isInMemory()) {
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
