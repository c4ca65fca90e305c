// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.options.BeanOptions;
import io.camelredlock.component.internal.options.OptionConfigurer;

/** Sets the options of a {@link RedlockConfiguration} for Camel. */
public class RedlockConfigurationConfigurer extends OptionConfigurer {

    /** Called by Camel. */
    public RedlockConfigurationConfigurer() {
        super(new BeanOptions(RedlockConfiguration.class));
    }
}
