// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import io.camelredlock.component.RedlockOperation;
import io.camelredlock.component.internal.routes.Endpoints;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.component.kamelet.KameletEndpoint;
import org.apache.camel.util.StringHelper;
import org.apache.camel.util.URISupport;
import org.apache.camel.util.UnsafeUriCharactersEncoder;

/** Tells what a step does with its target: call a route, or take a lock. */
public final class Uris {

    private Uris() {}

    /** Returns the name that a caller and the called route have in common; empty for a queue and any other endpoint. */
    static String addressOf(CamelContext context, Step.Target target) {
        String base = StringHelper.before(target.uri(), "?", target.uri()).replace("://", ":");
        Endpoint endpoint = target.endpoint() == null && base.startsWith("kamelet:")
                ? context.hasEndpoint(target.uri())
                : target.endpoint();
        if (endpoint != null && Endpoints.isOf(endpoint, "kamelet")) {
            return Kamelets.addressOf(Endpoints.sourceOf(endpoint));
        }
        boolean isDirect = endpoint == null ? base.startsWith("direct:") : Endpoints.isOf(endpoint, "direct");
        return isDirect ? UnsafeUriCharactersEncoder.encode(base) : "";
    }

    /** Options that the route computes count as those of a lock, so that the start warns. */
    static Optional<Step.Lock> lockOf(CamelContext context, Step.Target target) {
        String scheme = StringHelper.before(target.uri(), ":", "");
        if (!scheme.equals("redlock") && !(context.hasComponent(scheme) instanceof Features.Locks)) {
            return Optional.empty();
        }
        Map<String, Object> options = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        try {
            options.putAll(URISupport.parseQuery(StringHelper.after(optionsOf(target.uri()), "?"), true, true));
        } catch (URISyntaxException | IllegalArgumentException computed) {
            return Optional.of(new Step.Lock(scheme, true, false));
        }
        RedlockOperation operation =
                context.getTypeConverter().tryConvertTo(RedlockOperation.class, options.get("operation"));
        boolean isSynchronous = Boolean.parseBoolean(String.valueOf(options.get("synchronous")));
        boolean waits = operation == null || operation == RedlockOperation.acquire;
        return waits || operation == RedlockOperation.tryAcquire
                ? Optional.of(new Step.Lock(scheme, waits && !options.containsKey("timeout"), isSynchronous))
                : Optional.empty();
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
}
