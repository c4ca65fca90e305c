// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.internal.exchange.hold.RouteShapeWarnings;
import org.apache.camel.Exchange;
import org.apache.camel.Route;

/** Corrects the headers after a Kamelet. Camel gives its copy's headers to the caller, but not its locks. */
final class KameletLocks {

    private KameletLocks() {}

    /** Call this when the locks of any exchange have ended. */
    static void afterEnd(Exchange exchange) {
        // Camel searches all routes for an id, which other applications need not pay for each message.
        String id = exchange.getContext().hasComponent("kamelet") == null ? null : exchange.getFromRouteId();
        Route route = id == null ? null : exchange.getContext().getRoute(id);
        if (route != null && route.getEndpoint().getEndpointUri().startsWith("kamelet://source")) {
            exchange.getMessage().setHeader(RedlockConstants.ACQUIRED, false);
            exchange.getMessage().removeHeader(RedlockConstants.REMAINING);
            RouteShapeWarnings.lockEndsWithKamelet(route);
        }
    }
}
