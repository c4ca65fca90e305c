// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.copies;

import java.lang.ref.WeakReference;
import org.apache.camel.spi.UnitOfWork;
import org.jspecify.annotations.Nullable;

/**
 * Names a unit of work without keeping it in the heap. A unit has its exchange, which has our notes on its original. So
 * with plain references, a route that feeds itself would keep all its exchanges. Thread-safe.
 *
 * <p>No decision may depend on when the collector runs. So compare this only with a unit that you have in hand, or look
 * it up in a map that holds its keys: a collected unit would not have matched either. A null from {@link #get} means
 * "no unit" only while the exchange that had the unit is in hand.
 */
public final class UnitReference extends WeakReference<@Nullable UnitOfWork> {

    private static final UnitReference NONE = new UnitReference(null);

    private UnitReference(@Nullable UnitOfWork unit) {
        super(unit);
    }

    public static UnitReference to(@Nullable UnitOfWork unit) {
        return unit == null ? NONE : new UnitReference(CopyUnitOfWork.behindSequentialParts(unit));
    }

    /** Compares by identity. Null matches only if there has never been a unit. */
    public boolean is(@Nullable UnitOfWork other) {
        return other == null ? equals(NONE) : refersTo(CopyUnitOfWork.behindSequentialParts(other));
    }
}
