// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A function that examines one route and returns its risks. It changes and logs nothing, because {@link RouteFindings}
 * may run it again.
 */
public record Check(Logger log, Function<RouteOutline, List<Risk>> risks) {

    /** Returns a check whose findings go to the logger of this class. */
    public static Check of(Class<?> logger, Function<RouteOutline, List<Risk>> risks) {
        return new Check(LoggerFactory.getLogger(logger), risks);
    }
}
