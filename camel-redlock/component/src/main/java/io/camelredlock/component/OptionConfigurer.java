// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import java.time.Duration;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.GeneratedPropertyConfigurer;
import org.apache.camel.spi.PropertyConfigurer;
import org.apache.camel.spi.PropertyConfigurerGetter;
import org.apache.camel.support.EndpointHelper;
import org.apache.camel.support.component.PropertyConfigurerSupport;
import org.jspecify.annotations.Nullable;

/**
 * Reads the durations among the options and leaves the rest to another configurer. Camel's own configurers take a duration that
 * they cannot read for 0. Every option of type {@code long} is a duration.
 */
class OptionConfigurer extends PropertyConfigurerSupport
        implements GeneratedPropertyConfigurer, PropertyConfigurerGetter {

    private final PropertyConfigurer setters;
    private final PropertyConfigurerGetter getters;

    <T extends PropertyConfigurer & PropertyConfigurerGetter> OptionConfigurer(T options) {
        this.setters = options;
        this.getters = options;
    }

    /** An empty text, as of an optional placeholder, leaves a duration as it is. */
    @Override
    public boolean configure(CamelContext context, Object target, String name, Object value, boolean ignoreCase) {
        Class<?> type = getOptionType(name, ignoreCase);
        if (type != long.class && type != Long.class) {
            return setters.configure(context, target, name, value, ignoreCase);
        }
        return "".equals(value) || setters.configure(context, target, name, inMillis(name, value), ignoreCase);
    }

    private static @Nullable Object inMillis(String name, @Nullable Object value) {
        if (value instanceof String text && !EndpointHelper.isReferenceParameter(text)) {
            return Durations.parse(name, text).toMillis();
        }
        return value instanceof Duration duration ? Durations.inMillis(duration).toMillis() : value;
    }

    @Override
    public @Nullable Class<?> getOptionType(String name, boolean ignoreCase) {
        return getters.getOptionType(name, ignoreCase);
    }

    @Override
    public String @Nullable [] getAutowiredNames() {
        return getters.getAutowiredNames();
    }

    @Override
    public @Nullable Object getCollectionValueType(Object target, String name, boolean ignoreCase) {
        return getters.getCollectionValueType(target, name, ignoreCase);
    }

    @Override
    public @Nullable Object getOptionValue(Object target, String name, boolean ignoreCase) {
        return getters.getOptionValue(target, name, ignoreCase);
    }
}
