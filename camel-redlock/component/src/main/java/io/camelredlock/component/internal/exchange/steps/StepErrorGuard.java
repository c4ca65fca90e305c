// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import io.camelredlock.component.internal.exchange.work.ExchangeWork;
import org.apache.camel.AsyncCallback;
import org.apache.camel.AsyncProcessor;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.Route;
import org.apache.camel.support.ExchangeHelper;
import org.jspecify.annotations.Nullable;

/**
 * Turns an {@link Error} of a step into a failure of the exchange. Thread-safe.
 *
 * <p>Camel lets an Error unwind the thread and never completes the exchange, so its locks would stay held and its
 * caller would wait for ever. It guards the exchanges that have met a lock, a key or a RedlockLeadershipPolicy, and the
 * items of a leader's resequencer. Others keep Camel's behaviour, unless {@link PollerErrorGuard} applies to them.
 *
 * <p>The guard has no simpler form. A catch around the poll moves a file without its work, and a restart of the
 * consumer loses a file behind {@code threads}. It should retire on a Camel that handles Errors itself (CAMEL-27515).
 */
public final class StepErrorGuard {

    private static final String WATCHED_FILES = "CamelRedlockWatchesFiles";

    private StepErrorGuard() {}

    /** Turns Errors into failures in the remaining steps of the exchange and of its copies. */
    public static void watch(Exchange exchange) {
        watchFromStart(exchange);
        AggregationErrorGuard.watchPart(exchange);
    }

    /** Like {@link #watch}, for an exchange that is no part, or whose next step guards its aggregation. */
    public static void watchFromStart(Exchange exchange) {
        ExchangeWork.of(exchange).failOnError();
    }

    /**
     * Turns Errors into failures for each exchange of a folder consumer, whether it holds a key or not. Such a consumer
     * may take the key of a file before there is an exchange to mark.
     */
    public static void watchFilesOf(Route route) {
        route.getProperties().put(WATCHED_FILES, true);
    }

    private static boolean isWatchedFile(Exchange exchange) {
        Route route = exchange.getProperty(ExchangePropertyKey.FILE_EXCHANGE_FILE) == null
                ? null
                : ExchangeHelper.getRoute(exchange);
        return route != null && route.getProperties().containsKey(WATCHED_FILES);
    }

    /** Whether the next step must go through {@link #run}. */
    static boolean appliesTo(@Nullable ExchangeWork work, Exchange exchange) {
        if (work != null && work.failsOnError()) {
            return true;
        }
        boolean isWatched = isWatchedFile(exchange);
        if (isWatched) {
            watchFromStart(exchange);
        }
        return isWatched;
    }

    static boolean run(AsyncProcessor step, Exchange exchange, AsyncCallback callback) {
        AggregationErrorGuard.watchPart(exchange);
        return ErrorCatch.run(step, exchange, Exchange::setException, callback);
    }
}
