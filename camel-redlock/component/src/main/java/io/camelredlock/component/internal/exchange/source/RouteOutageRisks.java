// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.routes.ConsumerProfile;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.NextHandler;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.Redelivery;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.StepDefinitions;
import io.camelredlock.component.internal.support.routes.StepSearch;
import io.camelredlock.component.internal.support.routes.StepUris;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.TakeoverPendingException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.NamedNode;
import org.apache.camel.Route;
import org.apache.camel.model.IdempotentConsumerDefinition;

/**
 * This record tells how one route treats an item, such as a file or a message, when Redis is away or a lease is lost.
 * Immutable.
 *
 * <p>A good item must not be lost because of us. It can <em>wait</em> until Redis is back, or <em>go back</em> to its
 * source and come again. Which of these is safe depends on the consumer and on the steps, so {@link #of} works it out
 * once for each route. It takes the facts about the consumer from {@link ConsumerTable}, and corrects them by searching
 * the route and those that it calls. The constants of this class are those searches.
 *
 * <pre>
 * question                              components                             asked by
 * Does a failed item come again?        redelivery, returnsAtStop,             GiveBack, RouteStopCheck,
 *                                       returnsToNextLeader                    EndedTermCheck
 * Does a handler keep it instead?       namedRescuers                          GiveBack
 * How long may it wait?                 the least of the three limits          SourceRoute
 * May it wait beyond its timeout?       outwaitsHolder, outwaitsOutage         HoldBack
 * Must the start warn?                  warnings, holdsTransaction             SourceRoutes
 * Which routes can skip all this?       mayMeetLeases, holdingComponents       SourceRoute
 * </pre>
 *
 * @param warnings how the route can lose an item, each with its workaround
 * @param mayMeetLeases whether the route has a leadership, or may reach a step that takes a lease
 * @param returnsAtStop whether an item goes back to its source if a stop ends its wait for a lock
 * @param returnsToNextLeader whether an item goes back to its source if its exchange fails with the end of a
 *     leadership, unless {@link ExchangeTerms#skipsAfterTerm} objects at that moment
 * @param ofConsumer the limit that the consumer's own transaction sets
 * @param ofDelivery the limit that ends a wait before the source delivers the item again, unless the route would then
 *     lose it
 * @param ofTransactions the limit that the transacted steps around its locks set
 * @param holdsTransaction whether an exchange that is held back keeps a transaction open
 * @param outwaitsHolder whether an item waits for a busy lock beyond the default timeout, whose end would lose it or
 *     use up one of its deliveries, and for which no handler is ready
 * @param outwaitsOutage whether an item waits out an outage despite a chosen timeout. No handler would get that
 *     failure, so the source would deliver the item again at once, and its earlier steps would run each time
 * @param holdingComponents the components whose steps in this route have no timeout
 * @param namedRescuers handlers in its reach that can end a failure of ours by name, one for each exception
 */
public record RouteOutageRisks(
        ConsumerProfile consumer,
        List<Risk> warnings,
        Redelivery redelivery,
        boolean mayMeetLeases,
        boolean returnsAtStop,
        boolean returnsToNextLeader,
        HoldBackLimit ofConsumer,
        HoldBackLimit ofDelivery,
        HoldBackLimit ofTransactions,
        boolean holdsTransaction,
        boolean outwaitsHolder,
        boolean outwaitsOutage,
        List<String> holdingComponents,
        List<NamedNode> namedRescuers) {

    /** The start reports this risk for a route that {@link #holdsTransaction}. */
    public static final Risk WAIT_IN_TRANSACTION = new Risk(
            FindingId.WAIT_IN_TRANSACTION,
            "waits for a lock inside a transaction. During an outage of Redis, each waiting exchange keeps"
                    + " its database connection, so the pool can run empty",
            "Lock first, and then call a direct: route that begins the transaction with transacted()");

    private static final StepSearch AWAITED_LEASES = StepSearch.of(step -> !step.isDetached(), OutlineStep::takesLease);
    private static final StepSearch LOCKS_IN_TRANSACTION =
            StepSearch.of(step -> !step.is("wireTap") && !step.isDeadLetterChannel(), OutlineStep::isLock);
    private static final StepSearch WAITS_IN_TRANSACTION = StepSearch.of(
            LOCKS_IN_TRANSACTION.accepted(), step -> !holdersOf(step).isEmpty());
    private static final StepSearch AROUND_LOCKS = transactionsAround(LOCKS_IN_TRANSACTION);
    private static final StepSearch AROUND_WAITS = transactionsAround(WAITS_IN_TRANSACTION);
    private static final StepSearch DETACHED_LOCKS = StepSearch.beforeDeadLetters(RouteOutageRisks::detachesLock);
    private static final StepSearch HOLDERS = new StepSearch(_ -> true, RouteOutageRisks::holdersOf);
    private static final StepSearch KEPT_KEYS = StepSearch.of(
            OutlineStep::isAwaited,
            step -> step.definition instanceof IdempotentConsumerDefinition once
                    && once.getRemoveOnFailure() != null
                    && !Boolean.parseBoolean(once.getRemoveOnFailure()));
    private static final StepSearch AWAITS_OUTAGE =
            StepSearch.anywhere(step -> NextHandler.names(step.definition, QuorumUnreachableException.class)
                    || NextHandler.names(step.definition, TakeoverPendingException.class));
    private static final StepSearch RESCUES_AT_BUSY_LOCK = rescuers(LockNotAcquiredException.class);
    private static final StepSearch RESCUES_AT_LOST_LEASE = rescuers(LeaseLostException.class);
    private static final StepSearch POLLS =
            StepSearch.of(OutlineStep::isAwaited, step -> ConsumerTable.takesFile(StepUris.polledBy(step)));
    private static final StepSearch PARKING_POLLS =
            StepSearch.anywhere(step -> ConsumerTable.parksFile(StepUris.polledBy(step)));
    private static final StepSearch TAKES_FOR_GOOD =
            StepSearch.of(OutlineStep::isAwaited, step -> ConsumerTable.mayTakeForGood(StepUris.polledBy(step)));
    private static final StepSearch NAMED_RESCUERS = new StepSearch(
            _ -> true,
            step -> NextHandler.canEndFailure(step.definition) && !NextHandler.hidesFailure(step.definition)
                    ? StepDefinitions.caughtBy(step.definition)
                    : List.of());
    private static final StepSearch OUR_STEPS = StepSearch.anywhere(StepUris::mayReachComponent);

    private static StepSearch rescuers(Class<?> failure) {
        return StepSearch.anywhere(
                step -> NextHandler.names(step.definition, failure) && NextHandler.canEndFailure(step.definition));
    }

    /** Whether the route runs on a schedule, and its item is a file that a step polls. */
    public static boolean fetchesFile(RouteOutline outline) {
        return ConsumerTable.isScheduler(outline.route().getEndpoint()) && POLLS.findsFrom(outline.root());
    }

    /** Whether a failure may hide a file from the next poll, be it of the route's consumer or of a step. */
    public static boolean parksFiles(RouteOutline outline) {
        return ConsumerTable.profileOf(outline.route().getEndpoint()).has(Trait.PARKS_FILES)
                || PARKING_POLLS.findsFrom(outline.root());
    }

    public static RouteOutageRisks of(RouteOutline outline, ConsumerProfile source, boolean isLed) {
        Route route = outline.route();
        OutlineStep root = outline.root();
        boolean hasLocks =
                outline.mayTakeLeases() && StepSearch.LOCKS.findsFrom(root); // a dead letter has failed already
        boolean reachesConsumer = hasLocks && !DETACHED_LOCKS.findsFrom(root);
        Redelivery ofItem = redeliveryOf(outline, source);
        boolean losesPolled = ofItem == Redelivery.CERTAIN && TAKES_FOR_GOOD.findsFrom(root);
        Redelivery redelivery = losesPolled ? Redelivery.POSSIBLE : ofItem;
        boolean isCertain = redelivery == Redelivery.CERTAIN;
        // The item of an uncertain source fails at a stop too, because a forced stop would not run its handlers.
        boolean failsAtStop = ofItem == Redelivery.CERTAIN || (ofItem.isExpected() && source.has(Trait.IN_DOUBT));
        boolean isHarmedByTimeout = source.forgets() || ConsumerTable.isQueueOrTopic(route.getEndpoint());
        boolean hasLeases = isLed || outline.takesLeases();
        Function<StepSearch, Stream<OutlineStep>> find =
                search -> outline.mayTakeLeases() ? search.firstOfEach(root).stream() : Stream.empty();
        return new RouteOutageRisks(
                source,
                hasLeases ? warnings(outline, source, isLed) : List.of(),
                redelivery,
                hasLeases || (redelivery.isExpected() && OUR_STEPS.findsFrom(root)),
                reachesConsumer && failsAtStop,
                isLed && (isCertain || (redelivery.isExpected() && source.has(Trait.REDELIVERS))),
                ofConsumer(route.getEndpoint()),
                ofDelivery(source, hasLocks, reachesConsumer),
                find.apply(AROUND_LOCKS)
                        .map(step -> TransactionTimeouts.ofStep(step, route.getCamelContext()))
                        .reduce(HoldBackLimit.HOUR, HoldBackLimit::orShorter),
                source.has(Trait.OPENS_DATABASE)
                        || find.apply(AROUND_WAITS).anyMatch(step -> !TransactionTimeouts.isOfBroker(step, route)),
                isHarmedByTimeout && outline.mayTakeLeases() && !RESCUES_AT_BUSY_LOCK.findsFrom(root),
                isCertain && !AWAITS_OUTAGE.findsFrom(root),
                find.apply(HOLDERS)
                        .flatMap(step -> holdersOf(step).stream())
                        .distinct()
                        .toList(),
                NAMED_RESCUERS.firstOfEach(root).stream()
                        .<NamedNode>map(step -> step.definition)
                        .toList());
    }

    /** Corrects the class of the source by what the route does with the item. */
    private static Redelivery redeliveryOf(RouteOutline outline, ConsumerProfile source) {
        Redelivery ofSchedule = source.has(Trait.IN_DOUBT) ? Redelivery.POSSIBLE : Redelivery.CERTAIN;
        Redelivery ofSource = fetchesFile(outline) ? ofSchedule : source.redelivery();
        // With a kept key, the item would come again only to be skipped as a duplicate.
        return ofSource.isExpected() && KEPT_KEYS.findsFrom(outline.root()) ? Redelivery.NO_ITEM : ofSource;
    }

    /** Returns the components whose locks in this step may hold an exchange back. */
    private static List<String> holdersOf(OutlineStep step) {
        return step.locks.stream()
                .filter(OutlineStep.Lock::holdsBack)
                .map(OutlineStep.Lock::component)
                .toList();
    }

    /**
     * Whether an item can fail while Camel has paused its consumer. A former leader finishes such an item, but a lost
     * lease and the leadership policy fail it.
     */
    private static boolean failsWhilePaused(RouteOutline outline) {
        return RouteLeadership.hasPolicy(outline.route()) || AWAITED_LEASES.findsFrom(outline.root());
    }

    /** Whether an exchange below the step may wait for a lock and fail without its consumer learning of it. */
    private static boolean detachesLock(OutlineStep step) {
        return step.is("wireTap", "aggregate", "resequence", "onCompletion") && StepSearch.LOCKS.findsFrom(step);
    }

    /**
     * Returns a search for the transacted steps around the given locks. It finds one step for each bean, because the
     * bean of a transaction decides its time-out and its manager.
     */
    private static StepSearch transactionsAround(StepSearch locks) {
        return new StepSearch(
                step -> !step.isDeadLetterChannel(),
                step -> StepDefinitions.isTransaction(step.definition, step.bean) && locks.findsFrom(step)
                        ? List.of(Optional.ofNullable(step.bean))
                        : List.of());
    }

    private static HoldBackLimit ofConsumer(Endpoint from) {
        return EndpointInspector.option(from, "transactionTimeout") instanceof Integer seconds && seconds > 0
                ? HoldBackLimit.ofTransaction(Duration.ofSeconds(seconds))
                : TransactionTimeouts.of(EndpointInspector.option(from, "transactionManager"), from.getCamelContext());
    }

    /**
     * Returns the limit that ends a wait before the source delivers the item again. The error handlers of a lock behind
     * a computed URI are unknown, so a wait on the consumer's thread is preferred where it helps.
     */
    private static HoldBackLimit ofDelivery(ConsumerProfile source, boolean hasKnownLocks, boolean reachesConsumer) {
        return source.deadline()
                .filter(_ -> hasKnownLocks ? reachesConsumer : !source.has(Trait.RECEIVES_COPIES))
                .map(deadline -> HoldBackLimit.within(deadline.time(), deadline.name()))
                .orElse(HoldBackLimit.HOUR);
    }

    /** Whether a handler of the route, or of one that it calls, may keep the item after this failure of ours. */
    public boolean mayBeKeptAfter(Exception failure) {
        return namedRescuers.stream().anyMatch(handler -> NextHandler.names(handler, failure.getClass()));
    }

    public HoldBackLimit limit() {
        return ofConsumer.orShorter(ofDelivery).orShorter(ofTransactions);
    }

    /**
     * Whether the steps must trace each exchange back to the item of the consumer. Routes that need not do so are
     * spared the cost.
     */
    public boolean needsOrigins() {
        return returnsToNextLeader || !holdingComponents.isEmpty();
    }

    private static List<Risk> warnings(RouteOutline outline, ConsumerProfile source, boolean isLed) {
        if (source.has(Trait.IN_MEMORY)) {
            String cure = "Consume from a broker, such as jms: with transacted=true&lazyCreateTransactionManager=false";
            if (!isLed) { // master: stops the error handlers too
                cure +=
                        ", or let onException(io.camelredlock.core.RedlockException.class).handled(true).useOriginalMessage()"
                                + " send it again with a ProducerTemplate."
                                + " In a split with stopOnException, that handler drops the remaining parts, so use the broker there";
            }
            return !isLed && RESCUES_AT_LOST_LEASE.findsFrom(outline.root())
                    ? List.of()
                    : List.of(new Risk(FindingId.QUEUE_IN_MEMORY, "its queue forgets the message", cure));
        }
        return Stream.concat(
                        source.losses().stream(),
                        source.lossWhilePaused().filter(_ -> failsWhilePaused(outline)).stream())
                .toList();
    }
}
