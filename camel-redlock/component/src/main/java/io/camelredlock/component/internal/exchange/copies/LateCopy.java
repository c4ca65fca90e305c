// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.copies;

import io.camelredlock.component.internal.exchange.transaction.OrderedCompletion;
import io.camelredlock.component.internal.support.camel.PrivateFields;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.impl.engine.DefaultUnitOfWork;
import org.apache.camel.spi.Synchronization;
import org.apache.camel.spi.UnitOfWork;
import org.apache.camel.support.UnitOfWorkHelper;
import org.jspecify.annotations.Nullable;

/**
 * Takes the completions of a copy from {@code Exchange.copy()} when that leaves its outermost route. Such a copy runs
 * in the unit of work of its original, which may end long before it. Thread-safe.
 *
 * <p>If the original has ended, the completions run at once, with the outcome of the copy. Otherwise the original gets
 * them, because it may still read the copy's stream or rely on its lock. Only if its step is known to wait no longer do
 * our own completions run at once.
 */
public final class LateCopy extends OrderedCompletion implements CopyUnitOfWork.Receiver {

    private static final Duration FIRST_LOOK = Duration.ofMillis(50);

    /** A look that is still due keeps the timer thread alive after a stop. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    /** The step that has made the copy. Null if the original has never met a lease. */
    private final @Nullable StepInProgress origin;

    /** Set if the original is a part or a late copy itself. Weak, or copies of copies would build an endless chain. */
    private final @Nullable WeakReference<CopyUnitOfWork> outer;

    private volatile @Nullable Supplier<CamelEngine> timers;
    private volatile boolean hasOriginalRunThem;

    public LateCopy(@Nullable StepInProgress origin, @Nullable CopyUnitOfWork outer) {
        super(FIRST);
        this.origin = origin;
        this.outer = outer == null ? null : new WeakReference<>(outer);
    }

    /**
     * Whether code has made the exchange with {@code Exchange.copy()}. Without a step to tell that, it asks the unit of
     * work for its exchange: a copy that Camel makes has that exchange's id, or has it as its correlation id.
     */
    @SuppressWarnings("ReferenceEquality")
    public static boolean isOne(Exchange exchange, @Nullable StepInProgress origin) {
        UnitOfWork unit = exchange.getUnitOfWork();
        if (origin != null && CopyUnitOfWork.isSameUnit(origin.unit().get(), unit)) {
            return !origin.isOf(exchange) && origin.hasLentUnitTo(exchange);
        }
        Exchange original = exchangeOf(unit);
        return original != null
                && original != exchange
                && !original.getExchangeId().equals(exchange.getExchangeId())
                && !original.getExchangeId().equals(exchange.getProperty(ExchangePropertyKey.CORRELATION_ID));
    }

    private static @Nullable Exchange exchangeOf(@Nullable UnitOfWork unit) {
        return unit != null
                        && CopyUnitOfWork.behind(unit) instanceof DefaultUnitOfWork own
                        && PrivateFields.read(own, "exchange", Exchange.class) instanceof Exchange original
                ? original
                : null;
    }

    /** Camel takes a unit of work from its exchange after the completions. */
    private static boolean hasEnded(UnitOfWork unit) {
        Exchange original = exchangeOf(unit);
        return original == null || !CopyUnitOfWork.isSameUnit(unit, original.getUnitOfWork());
    }

    public void watchWith(Supplier<CamelEngine> engine) {
        timers = engine;
    }

    @Override
    public void copyEnded(Exchange copy, UnitOfWork shared, List<Synchronization> all) {
        List<Synchronization> completions = new ArrayList<>(all);
        if (origin != null && origin.hasStopped() && !hasEnded(shared)) {
            completions.removeIf(OrderedCompletion.class::isInstance);
            UnitOfWorkHelper.doneSynchronizations(
                    copy,
                    all.stream().filter(OrderedCompletion.class::isInstance).toList());
        }
        CopyUnitOfWork around = outer == null ? null : outer.get();
        if (completions.isEmpty() || (around != null && around.adopt(completions))) {
            return;
        }
        if (hasEnded(shared)) {
            UnitOfWorkHelper.doneSynchronizations(copy, completions);
            return;
        }
        CopyUnitOfWork.addAll(shared, completions);
        CopyUnitOfWork.addAll(shared, List.of(this));
        Supplier<CamelEngine> engine = timers;
        if (engine != null) {
            watch(engine.get(), FIRST_LOOK, shared, () -> runMissed(copy, shared, completions));
        }
    }

    /** Camel ignores new completions while it runs the others, and nothing tells that it has begun. So this polls. */
    private void watch(CamelEngine engine, Duration pause, UnitOfWork shared, Runnable ifMissed) {
        engine.schedule(pause, () -> {
            if (hasEnded(shared) && !hasOriginalRunThem) {
                engine.runOnRouteThread(ifMissed);
            } else if (!hasOriginalRunThem) {
                watch(engine, Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE)), shared, ifMissed);
            }
        });
    }

    private static void runMissed(Exchange copy, UnitOfWork shared, List<Synchronization> completions) {
        UnitOfWorkHelper.doneSynchronizations(
                copy,
                completions.stream().filter(shared::containsSynchronization).toList());
    }

    @Override
    public void onDone(Exchange original) {
        hasOriginalRunThem = true;
    }

    @Override
    public boolean allowHandover() {
        return false;
    }
}
