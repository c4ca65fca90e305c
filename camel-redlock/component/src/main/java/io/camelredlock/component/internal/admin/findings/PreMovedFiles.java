// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.StepSearch;
import io.camelredlock.component.internal.support.routes.StepUris;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.camel.Endpoint;

/**
 * Finds a consumer or a polling step with {@code preMove}. After a lock failure the file moves back, but after a
 * crash nobody is left to move it, and the member that takes over does not find it.
 */
final class PreMovedFiles {

    private static final String HARM =
            ". If its member crashes, the file stays in that other folder, and no member finds it again";
    private static final String CURE = "Remove preMove, or move such files back after a crash";

    private static final Pattern PRE_MOVE = Pattern.compile("(?i)[?&]pre-?move=");
    private static final StepSearch POLLS = StepSearch.beforeDeadLetters(
            step -> PRE_MOVE.matcher(StepUris.polledBy(step)).find());

    private PreMovedFiles() {}

    static List<Risk> of(RouteOutline outline) {
        List<Risk> risks = new ArrayList<>();
        boolean isLed = RouteNamespaces.stopsWithLeadership(outline.route());
        Endpoint from = outline.route().getEndpoint();
        if (EndpointInspector.isOf(from, "file")
                && EndpointInspector.option(from, "preMove") != null
                && (isLed || outline.takesLeases())) {
            risks.add(new Risk(FindingId.PRE_MOVE, "takes its files with preMove" + HARM, CURE));
        }
        if ((isLed || StepSearch.TICKS.findsFrom(outline.root())) && POLLS.findsFrom(outline.root())) {
            risks.add(new Risk(
                    FindingId.POLL_PRE_MOVE, "fetches a file with preMove in a pollEnrich or poll step" + HARM, CURE));
        }
        return risks;
    }
}
