// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.options;

import java.util.Locale;
import java.util.Set;
import org.apache.camel.CamelContext;
import org.apache.camel.ExtendedCamelContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps secret options out of camel-main's startup summary, which masks only the names that Camel's own components use. */
final class SensitiveOptions {

    private static final Logger LOG = LoggerFactory.getLogger(SensitiveOptions.class);
    private static final Set<String> UNKNOWN_TO_CAMEL = Set.of("sentinelusername", "sentinelpassword");

    private SensitiveOptions() {}

    /** Makes Camel mask this option if it is a secret. */
    static void mask(CamelContext context, String option) {
        String keyword = option.toLowerCase(Locale.ROOT);
        if (!UNKNOWN_TO_CAMEL.contains(keyword)) {
            return;
        }
        try {
            ExtendedCamelContext extension = context.getCamelContextExtension();
            String keywords = extension.getAdditionalSensitiveKeywords();
            extension.setAdditionalSensitiveKeywords(keywords == null ? keyword : keywords + "," + keyword);
        } catch (NoSuchMethodError camel414) {
            LOG.warn(
                    "This Camel release cannot mask {}: under camel-main, set camel.main.auto-configuration-log-summary=false",
                    option);
        }
    }
}
