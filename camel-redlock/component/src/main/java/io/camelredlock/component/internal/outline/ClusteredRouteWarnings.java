// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import java.util.Collection;
import org.apache.camel.Route;

/** Does nothing, because the findings follow the routes themselves. It goes with its last caller. */
public final class ClusteredRouteWarnings {

    private ClusteredRouteWarnings() {}

    public static void check(Collection<Route> routes) {}
}
