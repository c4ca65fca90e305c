// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.internal.exchange.source.ExchangeTerms;
import io.camelredlock.component.internal.exchange.source.RouteLeadership;
import io.camelredlock.component.internal.exchange.source.RouteOutageRisks;
import io.camelredlock.component.internal.exchange.source.SourceRoute;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import io.camelredlock.component.internal.support.engine.GracefulStop;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.component.internal.support.routes.StoringHandlers;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import java.time.Duration;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.spi.ShutdownStrategy;
import org.apache.camel.support.ExchangeHelper;
import org.jspecify.annotations.Nullable;

/**
 * Tells one exchange that is held back whether it must give up its wait, because its route stops or its term has ended.
 * Otherwise the wait would hold up the stop. It remembers when it first saw the leadership gone, so each exchange has
 * its own. The lock of the {@link WaitingRoom} guards it.
 *
 * <p>A forced stop runs no handler. So an item that would not come again gives up earlier, but only if a handler would
 * store it. Any other item is better off if it waits to the end.
 */
final class RouteStopCheck {

    private static final StoringHandlers AT_BUSY_LOCK = new StoringHandlers(LockNotAcquiredException.class);
    private static final StoringHandlers AT_OUTAGE = new StoringHandlers(QuorumUnreachableException.class);

    private static final StoringHandlers AT_LOSS = new StoringHandlers(LeaseLostException.class);

    /** The last tenth of a stop's time is for the handlers. */
    private static final int SHARE_OF_HANDLERS = 10;

    private final Route route;
    private final @Nullable Route waitsIn;
    private final RouteOutageRisks outageRisks;
    private final ExchangeTerms terms;
    private final Redlock redlock;
    private final Duration usualTimeout;
    private final long beganNanos;
    private @Nullable Long termEndedNanos;

    /** Call this on the thread of the step. */
    RouteStopCheck(SourceRoute source, Exchange exchange, Redlock redlock, Duration usualTimeout) {
        this.route = source.route;
        this.waitsIn = ExchangeHelper.getRoute(exchange);
        this.outageRisks = source.outlook;
        this.terms = source.terms;
        this.redlock = redlock;
        this.usualTimeout = usualTimeout;
        this.beganNanos = redlock.ticker().nanosNotAhead();
    }

    /** Whether a wait that an outage has delayed is over at this time in nanoseconds. */
    boolean endsDelayedWait(long now) {
        return endsWait(now)
                || (outageRisks.consumer().forgets()
                        && isLastMoment()
                        && (isOverdue(now) || Outage.of(redlock).isPresent())
                        && AT_OUTAGE.existFor(route, waitsIn));
    }

    /** Whether the pause of an item that would be forgotten is over at this time in nanoseconds. */
    boolean endsDoubt(long now) {
        return endsWait(now) || (isLastMoment() && AT_LOSS.existFor(route, waitsIn));
    }

    /** Whether a wait for a busy lock is over at this time in nanoseconds. It keeps its usual timeout. */
    boolean endsWaitForHolder(long now) {
        boolean ends = endsWait(now);
        boolean stops = RouteStopState.timeInStop(route).isPresent();
        return isOverdue(now) && (ends || (stops && AT_BUSY_LOCK.existFor(route, waitsIn)));
    }

    /**
     * Whether the usual timeout is over. An item may also have spent it in its queue, while the work of an earlier one
     * kept the thread. That counts at the last moment, unless the lock has been busy only briefly.
     */
    private boolean isOverdue(long now) {
        Duration waited = Duration.ofNanos(now - beganNanos);
        return waited.compareTo(usualTimeout) >= 0
                || (outageRisks.consumer().has(Trait.IN_MEMORY)
                        && waited.compareTo(timeOfHandlers()) >= 0
                        && hasStoppedFor(usualTimeout)
                        && isLastMoment());
    }

    private boolean isLastMoment() {
        return hasStoppedFor(timeOfHandlers().multipliedBy(SHARE_OF_HANDLERS - 1));
    }

    private Duration timeOfHandlers() {
        return GracefulStop.shutdownTimeout(route.getCamelContext()).dividedBy(SHARE_OF_HANDLERS);
    }

    private boolean hasStoppedFor(Duration least) {
        return RouteStopState.timeInStop(route)
                .filter(time -> time.compareTo(least) >= 0)
                .isPresent();
    }

    private boolean hasLostLeadership() {
        return RouteLeadership.of(route)
                .filter(leadership -> leadership.token().get().isEmpty())
                .isPresent();
    }

    /**
     * Whether a stop or the end of the leadership ends the wait. An item that goes back to its source gives up at once,
     * and any other waits for as long as Camel allows. {@code master:} stops its consumer without a time-out, and
     * cannot start the next one until then, so we apply Camel's shutdown timeout.
     */
    private boolean endsWait(long now) {
        if (termEndedNanos == null && hasLostLeadership()) {
            termEndedNanos = now;
        }
        Long nanosSinceTerm = termEndedNanos == null ? null : now - termEndedNanos;
        if (RouteStopState.rejectsSteps(route)) {
            return true;
        }
        boolean isClosing = RouteStopState.closesConsumer(route);
        if (outageRisks.returnsAtStop()) {
            return isClosing || nanosSinceTerm != null || RouteStopState.of(route) != RouteStopState.RUNNING;
        }
        ShutdownStrategy shutdown = route.getCamelContext().getShutdownStrategy();
        return (isClosing && shutdown.isTimeoutOccurred())
                || (nanosSinceTerm != null
                        && nanosSinceTerm >= shutdown.getTimeUnit().toNanos(shutdown.getTimeout())
                        && !terms.skipsAfterTerm());
    }
}
