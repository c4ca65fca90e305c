// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.internal.engine.CamelEngine;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Ticker;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePattern;
import org.jspecify.annotations.Nullable;

/** Decides for one component which exchanges outlast an outage, and sends those to its {@link WaitingRoom}. Thread-safe. */
public final class HoldBack {

    /** An unset {@code addressLag} counts as this long. */
    private static final long ADDRESS_LAG = 60_000;

    private final Supplier<CamelEngine> engine;
    private final BooleanSupplier chosenTimeout;
    private final Supplier<RedlockConfiguration> options;
    private volatile @Nullable WaitingRoom room;

    /** The last two arguments describe the engine, and are asked only after it. */
    public HoldBack(
            Supplier<CamelEngine> engine, BooleanSupplier chosenTimeout, Supplier<RedlockConfiguration> options) {
        this.engine = engine;
        this.chosenTimeout = chosenTimeout;
        this.options = options;
    }

    /** For a step that has no timeout of its own. Empty if the exchange must not be held back; nothing is sent then. */
    public Optional<CompletableFuture<Optional<Lease>>> acquire(Exchange exchange, Acquisition acquisition) {
        SourceRoute source = exchange.getPattern() == ExchangePattern.InOnly
                ? SourceRoutes.of(exchange.getContext()).find(exchange)
                : null;
        if (source == null || !isWanted()) {
            return Optional.empty();
        }
        CamelEngine current = engine.get();
        source.origins().use(current.redlock().ticker());
        Origins.Trace trace = source.origins().follow(exchange, true);
        Limit limit = source.limitFor(trace, current.redlock().ticker());
        return Optional.of(
                roomOf(current).enter(acquisition, limit, trace.origin().countWait(), source.watchStop()));
    }

    /** A number of retries limits the wait as a timeout does. */
    boolean isWanted() {
        return engine.get().redlock().options().retryCount() == RedlockOptions.UNLIMITED
                && !chosenTimeout.getAsBoolean();
    }

    /** A cluster service may replace its engine. The room of a closed engine empties itself. */
    private synchronized WaitingRoom roomOf(CamelEngine current) {
        WaitingRoom known = room;
        if (known == null || !known.isOf(current.redlock())) {
            known = new WaitingRoom(
                    current.redlock(), current.timers(), current.counters().heldBack());
            room = known;
        }
        return known;
    }

    /** Whether the consumer of a waiting exchange must pull in no more: too many wait, or it would get their items again. */
    public boolean keepsThread(Exchange exchange) {
        WaitingRoom known = room;
        int delayed = known == null ? 0 : known.sizeInOutage();
        SourceRoute source =
                delayed == 0 ? null : SourceRoutes.of(exchange.getContext()).find(exchange);
        return source != null
                && (delayed >= WaitingRoom.CROWD || source.outlook().keepsThread());
    }

    Ticker ticker() {
        return engine.get().redlock().ticker();
    }

    /** The takeover wait after a fail-over. */
    Duration takeoverWait() {
        Redlock redlock = engine.get().redlock();
        RedlockOptions rules = redlock.options();
        if (!rules.takeover().mayWait()) {
            return Duration.ZERO;
        }
        RedlockConfiguration given = options.get();
        long lag = Objects.requireNonNullElse(given.getAddressLag(), ADDRESS_LAG);
        boolean mayMove = lag > 0
                && redlock.nodes().size() == 1
                && !String.valueOf(given.getNodes())
                        .matches("(?is)\\s*(embedded\\s*|[^:]*(sentinel|cluster)[^:]*://.*)");
        Duration wait = rules.longestHold().plus(rules.drift());
        return mayMove ? wait.plus(rules.longestHold()).plusMillis(lag) : wait;
    }

    /** Cancels all waits. */
    public void stop() {
        Optional.ofNullable(room).ifPresent(WaitingRoom::close);
    }
}
