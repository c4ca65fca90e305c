// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import io.camelredlock.component.internal.camel.RouteNamespaces;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.ExtendedCamelContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once of a context that pools its exchanges, and has {@code master:} or a lock step. Thread-safe. */
final class PooledExchangesWarning {

    private static final Logger LOG = LoggerFactory.getLogger(PooledExchangesWarning.class);

    private final AtomicBoolean hasWarned = new AtomicBoolean();

    void check(RouteOutline outline) {
        ExtendedCamelContext camel = outline.route().getCamelContext().getCamelContextExtension();
        boolean pools = camel.getExchangeFactory().isPooled()
                || camel.getProcessorExchangeFactory().isPooled();
        if (pools && isAtRisk(outline) && !hasWarned.getAndSet(true)) {
            LOG.warn(
                    "Route '{}' runs with pooled exchanges. With those, Camel breaks a master: route when its member leads"
                            + " for the second time, and leaves the locks of steps in a split held. Remove"
                            + " camel.main.exchange-factory=pooled, or the pooled factories that your code sets. This"
                            + " warning appears only once",
                    outline.route().getRouteId());
        }
    }

    private static boolean isAtRisk(RouteOutline outline) {
        return RouteNamespaces.isMaster(outline.route())
                || outline.root().nested().anyMatch(step -> step.isLock() && !step.endsLeaseWithBlock());
    }
}
