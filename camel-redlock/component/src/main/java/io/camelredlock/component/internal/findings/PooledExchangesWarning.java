// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.findings;

import io.camelredlock.component.internal.camel.RouteNamespaces;
import io.camelredlock.component.internal.outline.FindingId;
import io.camelredlock.component.internal.outline.Risk;
import io.camelredlock.component.internal.outline.RouteOutline;
import java.util.List;
import org.apache.camel.ExtendedCamelContext;

/**
 * Warns of {@code master:} or a lock step in a context that pools its exchanges. Camel then breaks a {@code master:}
 * route in its member's second term, and leaves the locks of steps in a split held.
 */
final class PooledExchangesWarning {

    private static final Risk RISK = new Risk(
            FindingId.POOLED_EXCHANGES,
            "runs with pooled exchanges. With those, Camel breaks a master: route when its member leads"
                    + " for the second time, and leaves the locks of steps in a split held",
            "Remove camel.main.exchange-factory=pooled, or the pooled factories that your code sets. This"
                    + " warning appears only once");

    private PooledExchangesWarning() {}

    static List<Risk> of(RouteOutline outline) {
        ExtendedCamelContext camel = outline.route().getCamelContext().getCamelContextExtension();
        boolean pools = camel.getExchangeFactory().isPooled()
                || camel.getProcessorExchangeFactory().isPooled();
        return pools && isAtRisk(outline) ? List.of(RISK) : List.of();
    }

    private static boolean isAtRisk(RouteOutline outline) {
        return RouteNamespaces.isMaster(outline.route())
                || outline.root().nested().anyMatch(step -> step.isLock() && !step.endsLeaseWithBlock());
    }
}
