// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.setup;

import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.PropertiesComponent;

/**
 * Lets Camel Main accept an empty value for our properties, such as {@code password=} for a Redis without one. Camel
 * Main refuses an empty text before it resolves placeholders, so this class replaces it by a placeholder for one.
 */
public final class EmptyProperties {

    /** Camel Main sets this global option. */
    private static final String OF_MAIN = "CamelMainClass";

    private static final String AS_WRITTEN = "redlock.as-written.";

    /** Leaves out the entries of maps, and {@code enabled}, which Camel reads itself. */
    private static final Pattern OPTION =
            Pattern.compile("(?i)camel\\.(cluster|component)\\.redlock\\.(?!enabled$)[\\w-]+");

    private EmptyProperties() {}

    /**
     * Must run while Camel builds the context. Only Camel Main has its properties by then, and under another runtime
     * the question would create a properties component before that runtime has supplied its own.
     */
    public static void allowIn(CamelContext context) {
        if (context.getGlobalOption(OF_MAIN) == null) {
            return;
        }
        PropertiesComponent properties = context.getPropertiesComponent();
        Properties ours = properties.loadProperties(OPTION.asMatchPredicate());
        for (String key : ours.stringPropertyNames()) {
            String value = ours.getProperty(key);
            if (value.isBlank()) {
                properties.addOverrideProperty(AS_WRITTEN + key, value);
                properties.addOverrideProperty(key, "{{" + AS_WRITTEN + key + "}}");
            }
        }
    }
}
