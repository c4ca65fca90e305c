// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import java.util.Optional;
import org.apache.camel.CamelContext;

/**
 * Reads a property that the application may have left unset, such as Spring's shutdown timeout. Depending on the
 * options of its properties component, Camel would otherwise refuse a fallback, or return the placeholder as the value.
 */
public final class ContextProperties {

    private ContextProperties() {}

    /**
     * Empty if Camel cannot resolve the property. With {@code ignoreMissingProperty}, Camel would answer with the
     * placeholder itself.
     */
    public static Optional<String> find(CamelContext context, String key) {
        return context.getPropertiesComponent().resolveProperty(key).filter(value -> !value.equals("{{" + key + "}}"));
    }

    /**
     * Like {@code {{key:fallback}}}, which Camel refuses with {@code defaultFallbackEnabled=false}.
     *
     * @throws IllegalArgumentException if the value names a property that Camel misses
     */
    public static String resolve(CamelContext context, String key, String fallback) {
        String optional = "{{?" + key + "}}";
        String value = context.getCamelContextExtension().resolvePropertyPlaceholders(optional, true);
        return optional.equals(value) ? fallback : context.resolvePropertyPlaceholders(optional);
    }
}
