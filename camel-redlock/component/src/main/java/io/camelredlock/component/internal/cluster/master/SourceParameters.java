// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.master;

import io.camelredlock.component.internal.support.camel.ContextPlugins;
import io.camelredlock.component.internal.support.camel.Contexts;
import io.camelredlock.component.internal.support.routes.RouteDefinitions;
import java.net.URISyntaxException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.camel.CamelContext;
import org.apache.camel.model.FromDefinition;
import org.apache.camel.model.ModelLifecycleStrategySupport;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.spi.EndpointUriFactory;
import org.apache.camel.util.URISupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns {@code master:inbox:file?directoryName=in} into {@code master:inbox:file:in}. A YAML route may give the path of
 * its source under {@code parameters}, but behind {@code master:} Camel leaves it in the query, and then fails with a
 * NullPointerException. That happens while it creates the endpoint, so this class changes the route's definition.
 */
public final class SourceParameters extends ModelLifecycleStrategySupport {

    private static final Logger LOG = LoggerFactory.getLogger(SourceParameters.class);

    /** The placeholder of a namespace may have a colon before its default. */
    private static final Pattern WITHOUT_PATH = Pattern.compile(
            "(?<master>master:(?:\\{\\{[^}]*}}|[^:?])++:)(?<scheme>[\\w+.-]+)\\?(?<query>.*)", Pattern.DOTALL);

    private final CamelContext context;

    private SourceParameters(CamelContext context) {
        this.context = context;
    }

    /** Call this before the routes are created. */
    public static void completeIn(CamelContext context) {
        ContextPlugins.once(
                context,
                SourceParameters.class,
                () -> new SourceParameters(context),
                created -> RouteDefinitions.follow(Contexts.modelOf(context), created));
    }

    @Override
    public void onAddRouteDefinition(RouteDefinition route) {
        FromDefinition from = route.getInput();
        if (from == null || from.getUri() == null) {
            return;
        }
        Matcher parts = WITHOUT_PATH.matcher(from.getUri());
        if (!parts.matches()) {
            return;
        }
        String scheme = parts.group("scheme");
        EndpointUriFactory uris = context.getCamelContextExtension().getEndpointUriFactory(scheme);
        try {
            if (uris != null && uris.isEnabled(scheme)) {
                String source = uris.buildUri(scheme, URISupport.parseQuery(parts.group("query"), true), false);
                from.setUri(parts.group("master") + source);
            }
        } catch (URISyntaxException | IllegalArgumentException incomplete) {
            // Some sources, such as timer:, work without their path.
            LOG.warn(
                    "A route from {}{} may fail to start. Write its path behind that, as in master:inbox:file:/orders."
                            + " The cause is {}",
                    parts.group("master"),
                    scheme,
                    URISupport.sanitizeUri(incomplete.toString()));
        }
    }
}
