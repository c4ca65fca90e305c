// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.camel.CamelContext;
import org.apache.camel.ExtendedCamelContext;
import org.apache.camel.spi.ExtendedPropertyConfigurerGetter;
import org.apache.camel.spi.GeneratedPropertyConfigurer;
import org.apache.camel.spi.PropertyConfigurer;
import org.apache.camel.spi.PropertyConfigurerGetter;
import org.apache.camel.support.EndpointHelper;
import org.apache.camel.support.component.PropertyConfigurerSupport;
import org.apache.camel.util.StringHelper;
import org.jspecify.annotations.Nullable;

/**
 * Stands before a configurer that Camel has generated, and parses the text of an option for it. Camel's own conversion
 * would read {@code 5S} as zero, and refuse {@code yes} for a boolean. Names may have any case.
 */
public class OptionConfigurer extends PropertyConfigurerSupport
        implements GeneratedPropertyConfigurer, PropertyConfigurerGetter {

    private static final Set<String> SECRETS_UNKNOWN_TO_CAMEL = Set.of("sentinelusername", "sentinelpassword");

    private final PropertyConfigurer setters;
    private final PropertyConfigurerGetter getters;

    public <T extends PropertyConfigurer & PropertyConfigurerGetter> OptionConfigurer(T options) {
        this.setters = options;
        this.getters = options;
    }

    /** Returns the sorted names of the options that a generated configurer knows. */
    public static List<String> namesOf(ExtendedPropertyConfigurerGetter generated) {
        return generated.getAllOptions(generated).keySet().stream()
                .map(StringHelper::decapitalize)
                .sorted()
                .toList();
    }

    /** Sets one option. An empty text keeps the default of an option that is not a string. */
    @Override
    public boolean configure(CamelContext context, Object target, String name, Object value, boolean ignoreCase) {
        maskIfSecret(context, name, value);
        Class<?> type = getOptionType(name, true);
        if (type == null) {
            return false;
        }
        if (type != String.class && "".equals(value)) {
            return true;
        }
        return setters.configure(context, target, lowerCase(name), converted(name, value, type), true);
    }

    private static Object converted(String name, Object value, Class<?> type) {
        if (value instanceof String text) {
            boolean isOurs = OptionValues.canParse(type) && !EndpointHelper.isReferenceParameter(text);
            return isOurs ? OptionValues.parse(name, text, type) : text;
        }
        if (OptionValues.isDuration(type) && value instanceof Number millis) { // as from a YAML parser
            return OptionValues.parse(name, String.valueOf(millis.longValue()), type);
        }
        return OptionValues.isDuration(type) && value instanceof Duration duration
                ? TimeUnit.MILLISECONDS.convert(duration)
                : value;
    }

    /** Camel's generated code lowers a name in the default locale, so in Turkish it would miss {@code clusterId}. */
    private static String lowerCase(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /**
     * Keeps secrets out of camel-main's startup summary, which masks only the names that Camel's own components use.
     */
    private static void maskIfSecret(CamelContext context, String option, Object value) {
        String keyword = option.toLowerCase(Locale.ROOT);
        boolean hasCredentials =
                keyword.endsWith("nodes") && String.valueOf(value).contains("@");
        if (!hasCredentials && !SECRETS_UNKNOWN_TO_CAMEL.contains(keyword)) {
            return;
        }
        ExtendedCamelContext extension = context.getCamelContextExtension();
        String keywords = extension.getAdditionalSensitiveKeywords();
        extension.setAdditionalSensitiveKeywords(keywords == null ? keyword : keywords + "," + keyword);
    }

    @Override
    public @Nullable Class<?> getOptionType(String name, boolean ignoreCase) {
        return getters.getOptionType(lowerCase(name), true);
    }

    @Override
    public String @Nullable [] getAutowiredNames() {
        return getters.getAutowiredNames();
    }

    @Override
    public @Nullable Object getCollectionValueType(Object target, String name, boolean ignoreCase) {
        return getters.getCollectionValueType(target, lowerCase(name), true);
    }

    @Override
    public @Nullable Object getOptionValue(Object target, String name, boolean ignoreCase) {
        return getters.getOptionValue(target, lowerCase(name), true);
    }
}
