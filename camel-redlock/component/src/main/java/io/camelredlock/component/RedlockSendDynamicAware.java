// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.lock.common.LockNameOption;
import io.camelredlock.component.internal.support.routes.StepUris;
import java.util.Map;
import java.util.Objects;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.spi.annotations.SendDynamic;
import org.apache.camel.support.EndpointHelper;
import org.apache.camel.support.component.SendDynamicAwareSupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets all keys of a dynamic {@code toD("redlock:order-${header.id}?…")} share one endpoint. The options start at the
 * first question mark that the route wrote outside an expression. The rest of the evaluated URI is the key; it is never
 * parsed, so it needs no escaping.
 */
@SendDynamic("redlock")
public class RedlockSendDynamicAware extends SendDynamicAwareSupport {

    private static final String SHARED = "toD";

    private volatile @Nullable Written written;

    /** Skips loading the option names: this class does not need them. */
    @Override
    protected void doInit() {}

    @Override
    public boolean isLenientProperties() {
        return false;
    }

    @Override
    public DynamicAwareEntry prepare(Exchange exchange, String uri, String originalUri) {
        String options = written(originalUri).options(exchange);
        LockNameOption.refuseIn(options);
        int begin = getScheme().length() + 1 + (originalUri.startsWith(getScheme() + "://") ? 2 : 0);
        if (!uri.endsWith(options) || uri.length() < begin + options.length()) {
            throw new IllegalArgumentException(
                    "cannot separate the key from the options in " + uri + ", evaluated from " + originalUri);
        }
        String key = uri.substring(begin, uri.length() - options.length());
        return new DynamicAwareEntry(uri, originalUri, Map.of("key", key, "options", options), Map.of());
    }

    @Override
    public String resolveStaticUri(Exchange exchange, DynamicAwareEntry entry) {
        return getScheme() + ":" + SHARED + entry.getProperties().get("options");
    }

    @Override
    public Processor createPreProcessor(Exchange exchange, DynamicAwareEntry entry) {
        Object key = entry.getProperties().get("key");
        return sent -> sent.getMessage().setHeader(RedlockConstants.OVERRIDE_RESOURCE, key);
    }

    @Override
    public @Nullable Processor createPostProcessor(Exchange exchange, DynamicAwareEntry entry) {
        return null;
    }

    /**
     * Returns the URI as the route has written it. The result is cached, because each instance serves one step of a
     * route.
     */
    private Written written(String originalUri) {
        Written known = written;
        if (known == null || !known.uri.equals(originalUri)) {
            known = Written.of(
                    originalUri, EndpointHelper.resolveEndpointUriPropertyPlaceholders(getCamelContext(), originalUri));
            written = known;
        }
        return known;
    }

    /** The URI as written in the route, and its options including the question mark. */
    private record Written(String uri, String options, boolean dynamic) {

        static Written of(String uri, String resolved) {
            String options = StepUris.optionsOf(resolved);
            return new Written(uri, options, options.contains("${") || options.contains("$simple{"));
        }

        String options(Exchange exchange) {
            return dynamic
                    ? Objects.requireNonNull(exchange.getContext()
                            .resolveLanguage("simple")
                            .createExpression(options)
                            .evaluate(exchange, String.class))
                    : options;
        }
    }
}
