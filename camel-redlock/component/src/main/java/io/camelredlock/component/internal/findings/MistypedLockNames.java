// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.findings;

import io.camelredlock.component.internal.camel.EndpointInspector;
import io.camelredlock.component.internal.outline.FeatureMarkers;
import io.camelredlock.component.internal.outline.FindingId;
import io.camelredlock.component.internal.outline.OutlineStep;
import io.camelredlock.component.internal.outline.Risk;
import io.camelredlock.component.internal.outline.RouteOutline;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Component;
import org.apache.camel.Endpoint;
import org.apache.camel.spi.PropertyConfigurerGetter;
import org.apache.camel.support.LanguageSupport;
import org.jspecify.annotations.Nullable;

/**
 * Finds a slip that makes a step lock another name than its author means, so that it does not exclude a correct route.
 */
final class MistypedLockNames {

    private static final Pattern INNERMOST_BRACES = Pattern.compile("\\{[^{}]*}");
    private static final Pattern OPTION = Pattern.compile("\\?([\\w-]+)=");

    private MistypedLockNames() {}

    static List<Risk> of(RouteOutline outline) {
        CamelContext context = outline.route().getCamelContext();
        return outline.root().nested().flatMap(step -> of(step, context)).toList();
    }

    private static Stream<Risk> of(OutlineStep step, CamelContext context) {
        if (step.bean instanceof FeatureMarkers.Block policy) {
            return optionsIn(
                    Objects.toString(policy.getResource(), ""),
                    context.hasComponent(policy.getComponent()),
                    "Set it as a property of the RedlockPolicy");
        }
        return endpointsOf(step, context)
                .flatMap(endpoint -> endpoint instanceof FeatureMarkers.Step lock
                        ? of(lock, endpoint.getComponent())
                        : Stream.empty());
    }

    /**
     * Returns the endpoints of the step; a dynamic step has none. The outline lacks those of an error handler, so they
     * come from the context.
     */
    private static Stream<Endpoint> endpointsOf(OutlineStep step, CamelContext context) {
        return step.is("to") && step.isLock() && step.processor == null
                ? step.targets.stream()
                        .flatMap(target -> Stream.ofNullable(context.hasEndpoint(target.uri())))
                        .map(EndpointInspector::sourceOf)
                : step.endpoints();
    }

    private static Stream<Risk> of(FeatureMarkers.Step lock, Component redlock) {
        String lockName = lock.getLockName();
        if (lockName != null) {
            return optionsIn(lockName, redlock, "Write & in place of that question mark");
        }
        return Stream.of(lock.getResource())
                .filter(LanguageSupport::hasSimpleFunction)
                .map(name -> new Risk(
                        FindingId.LITERAL_LOCK_NAME,
                        "locks the literal text '" + name + "', because a plain to evaluates no expression in its path."
                                + " So it does not exclude a route that locks the name which you mean",
                        "Write redlock:LABEL?lockName=" + name));
    }

    /**
     * Finds options that have slipped into the name of a lock. Only our own options count, and none in a URL. The
     * finding omits the name, because a query may have a secret.
     */
    private static Stream<Risk> optionsIn(String name, @Nullable Component redlock, String cure) {
        return OPTION.matcher(name.contains("://") ? "" : withoutExpressions(name))
                .results()
                .map(found -> found.group(1))
                .filter(option -> redlock != null
                        && redlock.getEndpointPropertyConfigurer() instanceof PropertyConfigurerGetter options
                        && options.getOptionType(option.replace("-", ""), true) != null)
                .map(option -> new Risk(
                        FindingId.OPTION_IN_LOCK_NAME,
                        "has the option " + option + " inside the name of a lock. The option has no effect, and"
                                + " the route does not exclude one that locks the name which you mean",
                        cure));
    }

    private static String withoutExpressions(String name) {
        String shorter = INNERMOST_BRACES.matcher(name).replaceAll("");
        return shorter.equals(name) ? name : withoutExpressions(shorter);
    }
}
