// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import io.camelredlock.component.HandoverRefusedException;
import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.internal.support.camel.Contexts;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LockTakenException;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.TakeoverPendingException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.util.ObjectHelper;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the failures for which an item is not to blame: a lost lease or term, an absent Redis, and a lock that is
 * still busy at the default timeout. A timeout that the user has chosen, {@code maxHold}, the ttl of a lease that
 * nobody extends and a refused hand-over are not among them, because they would recur at each delivery.
 */
public final class LockFailures {

    private LockFailures() {}

    /** Marks the failure of a wait whose length the user has not chosen. */
    public static void markDefaultTimeout(LockNotAcquiredException busy) {
        busy.addSuppressed(new DefaultTimeout());
    }

    /** Whether the exception is a lock failure, or has one among its causes. */
    public static boolean include(@Nullable Throwable failure) {
        return in(failure) != null;
    }

    /** Returns the lock failure, if the exception is one or has one among its causes. */
    public static @Nullable Exception in(@Nullable Throwable failure) {
        if (failure == null) {
            return null;
        }
        for (Throwable cause : ObjectHelper.createExceptionIterable(failure)) {
            if (cause instanceof HandoverRefusedException) {
                return null;
            }
        }
        for (Throwable cause : ObjectHelper.createExceptionIterable(failure)) {
            if (isOurs(cause)) {
                return (Exception) cause;
            }
        }
        return null;
    }

    private static boolean isOurs(Throwable failure) {
        return switch (failure) {
            case LeaseLostException lost -> !lost.loss().wouldRecur();
            case LockTakenException taken -> taken.isOfDefaultTimeout();
            case LockNotAcquiredException _ ->
                Stream.of(failure.getSuppressed()).anyMatch(DefaultTimeout.class::isInstance);
            case LeadershipLostException _,
                    QuorumUnreachableException _,
                    TakeoverPendingException _,
                    RedlockClosedException _ -> true;
            default -> false;
        };
    }

    /**
     * Whether a lock failure or the stop of its route has ended the exchange. Its source must then not park the item.
     */
    public static boolean cutShort(Exchange exchange) {
        if (in(exchange.getException()) != null) {
            return true;
        }
        if (exchange.getException(RejectedExecutionException.class) == null
                && exchange.getException(InterruptedException.class) == null) {
            return false;
        }
        Route route = Contexts.fromRouteOf(exchange);
        // A forced stop removes the route before its exchanges end.
        return route == null || RouteStopState.isDue(route) || RouteStopState.rejectsSteps(route);
    }

    /** The mark, which also explains itself in a stack trace. */
    private static final class DefaultTimeout extends TimeoutException {

        private static final long serialVersionUID = 1L;

        DefaultTimeout() {
            super("The step has no timeout of its own, so this failure does not count against its item");
            setStackTrace(new StackTraceElement[0]);
        }
    }
}
