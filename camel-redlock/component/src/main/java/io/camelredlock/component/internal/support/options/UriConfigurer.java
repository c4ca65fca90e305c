// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import org.apache.camel.CamelContext;
import org.apache.camel.spi.PropertyConfigurer;
import org.apache.camel.spi.PropertyConfigurerGetter;

/**
 * Sets the options of an endpoint, and reads a bare {@code timeout=30} as milliseconds. An exchange may have computed
 * the URI, and a refusal would then fail that exchange. The start refuses such a number in the fixed URIs of a route.
 */
public final class UriConfigurer extends OptionConfigurer {

    public <T extends PropertyConfigurer & PropertyConfigurerGetter> UriConfigurer(T generated) {
        super(generated);
    }

    @Override
    public boolean configure(CamelContext context, Object target, String name, Object value, boolean ignoreCase) {
        boolean isBare = Durations.isBareLockOption(name, String.valueOf(value));
        return super.configure(context, target, name, isBare ? value + "ms" : value, ignoreCase);
    }
}
