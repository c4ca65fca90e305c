// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.engine;

import io.camelredlock.component.internal.options.BeanOptions;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.PropertyConfigurer;
import org.apache.camel.spi.PropertyConfigurerGetter;
import org.jspecify.annotations.Nullable;

/**
 * Configures one component. Single options override a {@code configuration} object, in whichever order Camel sets them.
 */
public final class ComponentOptions extends OptionConfigurer {

    private final Map<String, Object> given = new LinkedHashMap<>();

    public <T extends PropertyConfigurer & PropertyConfigurerGetter> ComponentOptions(T generated) {
        super(generated);
    }

    @Override
    public boolean configure(
            @Nullable CamelContext context, Object target, String name, Object value, boolean ignoreCase) {
        boolean isKnown = super.configure(context, target, name, value, ignoreCase);
        if (name.equalsIgnoreCase("configuration")) {
            given.forEach((option, earlier) -> super.configure(context, target, option, earlier, true));
        } else if (isKnown) {
            given.put(name, value);
        } else {
            new BeanOptions(target.getClass()).warnOfUnknown(name);
        }
        return isKnown;
    }
}
