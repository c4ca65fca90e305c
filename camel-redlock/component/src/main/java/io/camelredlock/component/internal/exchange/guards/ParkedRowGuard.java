// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.guards;

import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.exchange.source.LockFailures;
import io.camelredlock.component.internal.exchange.source.SourceRoute;
import java.util.function.Supplier;
import org.apache.camel.Exchange;
import org.apache.camel.Ordered;
import org.apache.camel.component.sql.SqlConsumer;
import org.apache.camel.spi.CamelInternalProcessorAdvice;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@code onConsumeFailed} from marking a row whose exchange was {@linkplain LockFailures#cutShort cut short}, so
 * that the next poll finds it. The consumer runs one exchange at a time, and reads its statement after each.
 *
 * <p>The guard takes the statement away before each exchange, and returns it for any other row. Taking it away
 * afterwards would be too late, because an interrupted consumer stops waiting for its exchange, and counts it as
 * failed. It is the outermost advice, so that it also sees a failure that comes after the last step.
 *
 * @param sources gives the present state of the route, which a restart replaces
 */
public record ParkedRowGuard(Supplier<@Nullable SourceRoute> sources)
        implements CamelInternalProcessorAdvice<SqlConsumer>, Ordered {

    @Override
    public int getOrder() {
        return HIGHEST;
    }

    @Override
    public @Nullable SqlConsumer before(Exchange row) {
        SourceRoute source = sources.get();
        if (source != null
                && source.isWatched()
                && MasterRouteShutdown.consumerOf(source.route) instanceof SqlConsumer poller) {
            poller.setOnConsumeFailed(null);
            return poller;
        }
        return null;
    }

    @Override
    public void after(Exchange row, @Nullable SqlConsumer poller) {
        if (poller != null && !LockFailures.cutShort(row)) {
            poller.setOnConsumeFailed(poller.getEndpoint().getOnConsumeFailed());
        }
    }
}
