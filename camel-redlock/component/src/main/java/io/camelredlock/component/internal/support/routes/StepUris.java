// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import io.camelredlock.component.RedlockOperation;
import io.camelredlock.component.internal.support.camel.EndpointInspector;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Component;
import org.apache.camel.Endpoint;
import org.apache.camel.component.kamelet.KameletEndpoint;
import org.apache.camel.processor.PollEnricher;
import org.apache.camel.support.EndpointHelper;
import org.apache.camel.support.LanguageSupport;
import org.apache.camel.util.StringHelper;
import org.apache.camel.util.URISupport;
import org.apache.camel.util.UnsafeUriCharactersEncoder;
import org.jspecify.annotations.Nullable;

/**
 * Tells from the target of a step what the step does: call a route, or take a lock. The checks need that to follow an
 * exchange into called routes, and to know which steps run under a lease.
 */
public final class StepUris {

    /** The name of a job, and the scheme of its component. */
    public record Job(String component, String name) {}

    /** A URI with an expression in its scheme, or in the name of the route that it calls. */
    private static final Pattern COMPUTED_ROUTE = Pattern.compile("((direct|kamelet):[^?]*|[^:]*)\\$(simple)?\\{");

    private StepUris() {}

    /** Returns the URI without its options, in the one spelling that a sender and its reader have in common. */
    public static String baseOf(String uri) {
        return StringHelper.before(uri, "?", uri).replace("://", ":");
    }

    /** Returns the name that a caller and the called route have in common; empty for a queue and any other endpoint. */
    static String addressOf(CamelContext context, OutlineStep.Target target) {
        String base = baseOf(target.uri());
        Endpoint endpoint = target.endpoint() == null && base.startsWith("kamelet:")
                ? context.hasEndpoint(target.uri())
                : target.endpoint();
        if (endpoint != null && EndpointInspector.isOf(endpoint, "kamelet")) {
            return Kamelets.addressOf(EndpointInspector.sourceOf(endpoint));
        }
        boolean isDirect = endpoint == null ? base.startsWith("direct:") : EndpointInspector.isOf(endpoint, "direct");
        return isDirect ? UnsafeUriCharactersEncoder.encode(base) : "";
    }

    /** Whether the target is a Kamelet. The route behind one may be unknown until Camel has created its endpoint. */
    public static boolean isKamelet(OutlineStep.Target target) {
        Endpoint endpoint = target.endpoint();
        return endpoint == null ? target.uri().startsWith("kamelet:") : EndpointInspector.isOf(endpoint, "kamelet");
    }

    /**
     * Returns how the step takes a lock, if it does. If the route computes the options, the step counts as a lock, so
     * that the start warns rather than stays silent.
     */
    static Optional<OutlineStep.Lock> lockOf(CamelContext context, OutlineStep.Target target) {
        String scheme = StringHelper.before(target.uri(), ":", "");
        if (!isOurs(context, target)) {
            return Optional.empty();
        }
        Map<String, Object> options = parsedOptionsOf(target);
        RedlockOperation operation = operationOf(context, options);
        boolean waits = operation == null
                || operation == RedlockOperation.acquire
                || operation == RedlockOperation.adoptOrAcquire;
        return waits || operation == RedlockOperation.tryAcquire
                ? Optional.of(new OutlineStep.Lock(scheme, waits && !options.containsKey("timeout")))
                : Optional.empty();
    }

    /**
     * Whether the step sends to our component, or may do so unseen: it computes its target, sends to a queue in this
     * JVM, or calls a route that has yet to be added.
     */
    public static boolean mayReachComponent(OutlineStep step) {
        if (step.targets.isEmpty()) {
            return step.is("toD", "recipientList", "routingSlip", "dynamicRouter", "enrich");
        }
        return step.targets.stream()
                .anyMatch(target -> isOurs(step.context(), target)
                        || COMPUTED_ROUTE.matcher(target.uri()).lookingAt()
                        || isQueue(step.context(), target)
                        || (target.uri().startsWith("direct:") && step.called().isEmpty()));
    }

    public static boolean isTick(CamelContext context, OutlineStep.Target target) {
        return isOurs(context, target) && operationOf(context, parsedOptionsOf(target)) == RedlockOperation.oncePerTick;
    }

    /** Returns the job of a {@code oncePerTick} step, unless the route computes its name. */
    public static Stream<Job> jobsOf(OutlineStep step) {
        return step.targets.stream()
                .filter(target -> target.endpoint() instanceof FeatureMarkers.Step && isTick(step.context(), target))
                .map(target -> nameOf(target).split(":", 2))
                .filter(name -> !LanguageSupport.hasSimpleFunction(name[1]))
                .map(name -> new Job(name[0], name[1]));
    }

    /**
     * Returns the URI of a {@code pollEnrich} or {@code poll}, whose endpoint may not exist yet; empty for any other
     * step.
     */
    public static String polledBy(OutlineStep step) {
        if (!(step.processor instanceof PollEnricher poll)) {
            return "";
        }
        String uri = String.valueOf(poll.getUri());
        try {
            return String.valueOf(EndpointHelper.resolveEndpointUriPropertyPlaceholders(step.context(), uri));
        } catch (RuntimeException computed) {
            return uri;
        }
    }

    /** Whether the step is a plain adopt, which fails if its string has been used or has expired. */
    public static boolean mayRefuse(CamelContext context, OutlineStep step) {
        return step.targets.stream().anyMatch(target -> adoptsOrFails(context, target));
    }

    private static boolean adoptsOrFails(CamelContext context, OutlineStep.Target target) {
        Map<String, Object> options = isOurs(context, target) ? parsedOptionsOf(target) : Map.of();
        return operationOf(context, options) == RedlockOperation.adopt
                && !String.valueOf(options.get("failIfNotAcquired")).equalsIgnoreCase("false");
    }

    /**
     * Returns the lock's name as the URI spells it: the option {@code lockName} if it is there, and otherwise the path.
     */
    private static String nameOf(OutlineStep.Target target) {
        String uri = target.uri();
        String path = StringHelper.after(
                uri.substring(0, uri.length() - optionsOf(uri).length()), ":", "");
        Object lockName = target.endpoint() == null ? null : EndpointInspector.option(target.endpoint(), "lockName");
        return StringHelper.before(uri, ":", "") + ":" + (lockName != null ? lockName : path.replaceFirst("^//", ""));
    }

    private static boolean isOurs(CamelContext context, OutlineStep.Target target) {
        String scheme = StringHelper.before(target.uri(), ":", "");
        return scheme.equals("redlock") || context.hasComponent(scheme) instanceof FeatureMarkers.Locks;
    }

    /** Returns the options of a target of our component. A value that an exchange computes is still its expression. */
    public static Map<String, Object> writtenOptionsOf(CamelContext context, OutlineStep.Target target) {
        if (!isOurs(context, target)) {
            return Map.of();
        }
        Map<String, Object> options = parsedOptionsOf(target);
        URISupport.resolveRawParameterValues(options);
        return options;
    }

    private static Map<String, Object> parsedOptionsOf(OutlineStep.Target target) {
        Map<String, Object> options = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        try {
            options.putAll(URISupport.parseQuery(StringHelper.after(optionsOf(target.uri()), "?"), true, true));
        } catch (URISyntaxException | IllegalArgumentException computed) {
            // Without options, the step is a plain acquisition.
        }
        return options;
    }

    private static @Nullable RedlockOperation operationOf(CamelContext context, Map<String, Object> options) {
        return context.getTypeConverter().tryConvertTo(RedlockOperation.class, options.get("operation"));
    }

    /** Returns the rest of the URI from the first question mark that stands outside an expression. */
    public static String optionsOf(String uri) {
        int at = 0;
        for (int depth = 0; at < uri.length() && (uri.charAt(at) != '?' || depth != 0); at++) {
            depth += uri.charAt(at) == '{' ? 1 : uri.charAt(at) == '}' ? -1 : 0;
        }
        return uri.substring(at);
    }

    /** Loaded only if camel-kamelet is present. */
    private static final class Kamelets {
        static String addressOf(Endpoint endpoint) {
            return "kamelet:" + ((KameletEndpoint) endpoint).getRouteId();
        }
    }

    /** Whether the target is a queue in this JVM. */
    public static boolean isQueue(CamelContext context, OutlineStep.Target target) {
        Endpoint endpoint = target.endpoint();
        if (endpoint != null) {
            return EndpointInspector.isOf(endpoint, "seda", "disruptor");
        }
        String scheme = StringHelper.before(target.uri(), ":", "");
        Component known = context.hasComponent(scheme);
        String kind = known == null ? null : known.getDefaultName();
        return ConsumerTable.SCHEMES_IN_MEMORY.contains(kind == null ? scheme : kind);
    }
}
