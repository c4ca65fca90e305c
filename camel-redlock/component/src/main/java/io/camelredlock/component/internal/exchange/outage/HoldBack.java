// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import io.camelredlock.component.internal.cluster.fitness.RouteProgress;
import io.camelredlock.component.internal.exchange.source.HoldBackLimit;
import io.camelredlock.component.internal.exchange.source.ItemShare;
import io.camelredlock.component.internal.exchange.source.OriginTracer;
import io.camelredlock.component.internal.exchange.source.SourceRoute;
import io.camelredlock.component.internal.exchange.transaction.CurrentTransaction;
import io.camelredlock.component.internal.support.camel.ErrorHandlerDetection;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.spi.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides for one component which exchanges are <i>held back</i>: they wait for a lock for longer than their timeout,
 * instead of failing. It sends those to its {@link WaitingRoom}. Only an InOnly exchange of a {@link SourceRoute}
 * qualifies. Thread-safe.
 *
 * <pre>
 * the timeout is   the item                                        waits for
 * the default      any                                             the end of an outage
 * the default      would be lost, or use up a broker's deliveries  a busy lock too, unless it may be in a deadlock
 * chosen           would only be given back                        the end of an outage
 * </pre>
 */
public final class HoldBack {

    /** The reasons for which an exchange waits beyond its timeout. */
    public enum Patience {
        NONE,
        OUTAGE,
        OUTAGE_AND_HOLDER
    }

    private final Supplier<CamelEngine> engine;
    private final BooleanSupplier chosenTimeout;
    private volatile @Nullable WaitingRoom room;

    /**
     * {@code chosenTimeout} says whether the user has set a timeout. That is known only once {@code engine} has been
     * called.
     */
    public HoldBack(Supplier<CamelEngine> engine, BooleanSupplier chosenTimeout) {
        this.engine = engine;
        this.chosenTimeout = chosenTimeout;
    }

    /**
     * Decides how long the exchange waits. Call this on the thread of the step.
     *
     * @param hasDefaultTimeout whether the step waits, and neither it nor the engine has a limit that the user has set
     * @param mayOutwaitHolder false if the step would not fail at its timeout, or keeps what the holder may need
     */
    public Patience patienceOf(Exchange exchange, boolean hasDefaultTimeout, boolean mayOutwaitHolder) {
        SourceRoute source = sourceThatMayWait(exchange);
        if (source == null) {
            return Patience.NONE;
        }
        if (!hasDefaultTimeout) {
            return source.outlook.outwaitsOutage() && wouldGoBack(source, exchange) ? Patience.OUTAGE : Patience.NONE;
        }
        boolean outwaits = mayOutwaitHolder && source.outlook.outwaitsHolder() && !keepsRows(source, exchange);
        return outwaits ? Patience.OUTAGE_AND_HOLDER : Patience.OUTAGE;
    }

    /** False for a copy for which nobody waits, and in a handler, because their failures give nothing back. */
    private static boolean wouldGoBack(SourceRoute source, Exchange exchange) {
        ItemShare share = source.origins.follow(exchange, true).share();
        return share != null && !share.isInHandler() && !ErrorHandlerDetection.isAwaitedByErrorHandler(exchange);
    }

    /**
     * Whether the exchange is in a transaction that may have locked rows which the holder needs. That of a broker locks
     * only its own message.
     */
    private static boolean keepsRows(SourceRoute source, Exchange exchange) {
        return CurrentTransaction.current(exchange) != null
                && (source.outlook.holdsTransaction()
                        || source.outlook.consumer().forgets());
    }

    /** Acquires a lock with that patience. Empty if the exchange is not held back; nothing is sent then. */
    public Optional<CompletableFuture<Optional<Lease>>> acquire(
            Exchange exchange, RepeatableAcquisition asked, Patience patience) {
        SourceRoute source = patience == Patience.NONE ? null : sourceThatMayWait(exchange);
        if (source == null) {
            return Optional.empty();
        }
        CamelEngine current = engine.get();
        Ticker ticker = current.redlock().ticker();
        source.origins.use(ticker);
        OriginTracer.Trace trace = source.origins.follow(exchange, true);
        HoldBackLimit limit = source.limitFor(trace, ticker);
        Runnable excuse = RouteProgress.excuseOf(exchange);
        LongConsumer heldFor = trace.origin().countWait().andThen(_ -> excuse.run());
        Duration usual = asked.request().timeout();
        RouteStopCheck stop = new RouteStopCheck(source, exchange, current.redlock(), usual);
        if (patience == Patience.OUTAGE || limit.time().compareTo(usual) <= 0) {
            return Optional.of(roomOf(current).enter(asked, limit, heldFor, stop::endsDelayedWait, _ -> false));
        }
        return Optional.of(roomOf(current)
                .enter(asked.within(limit.time()), limit, heldFor, stop::endsDelayedWait, stop::endsWaitForHolder));
    }

    /**
     * Whether the loss of a lease would cost the item, and the item may rather stay in doubt for as long as an outage
     * would hold it back. Call this on the thread of the step.
     */
    public boolean outwaitsDoubt(Exchange exchange) {
        SourceRoute source = sourceThatMayWait(exchange);
        return source != null
                && source.outlook.consumer().forgets()
                && !exchange.isTransacted()
                && CurrentTransaction.current(exchange) == null // isOpen would also count a JMS listener's session
                && isWanted();
    }

    /** Returns the limits of a pause that begins now. Empty unless the item {@link #outwaitsDoubt}. */
    public Optional<PausedItem> pause(Exchange exchange) {
        return Optional.ofNullable(outwaitsDoubt(exchange) ? sourceThatMayWait(exchange) : null)
                .map(source -> new PausedItem(source, exchange, engine.get().redlock()));
    }

    private static @Nullable SourceRoute sourceThatMayWait(Exchange exchange) {
        SourceRoute source = exchange.getPattern() == ExchangePattern.InOnly
                ? SourceRoutes.of(exchange.getContext()).find(exchange)
                : null;
        return source != null && source.outlook.consumer().has(Trait.CAN_WAIT) ? source : null;
    }

    /** Whether the user leaves the length of a wait to us, and has set neither a timeout nor a number of retries. */
    public boolean isWanted() {
        return engine.get().redlock().options().retryCount() == RedlockOptions.UNLIMITED
                && !chosenTimeout.getAsBoolean();
    }

    /**
     * Returns the waiting room of the present engine, which a cluster service may have replaced. The room of a closed
     * engine empties itself.
     */
    private synchronized WaitingRoom roomOf(CamelEngine current) {
        WaitingRoom known = room;
        if (known == null || !known.isOf(current.redlock())) {
            known = WaitingRoom.on(
                    current.redlock(), current.timers(), current.counters().heldBack());
            room = known;
        }
        return known;
    }

    /** Returns the engine, unless the user has limited its waits. */
    public Optional<Redlock> engineIfWanted() {
        return isWanted() ? Optional.of(engine.get().redlock()) : Optional.empty();
    }

    /** Cancels all waits. */
    public void stop() {
        Optional.ofNullable(room).ifPresent(WaitingRoom::close);
    }
}
