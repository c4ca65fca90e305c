// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.engine.OptionConfigurer;
import io.camelredlock.component.internal.options.BeanOptions;

/** Sets the options of a {@link RedlockConfiguration} for Camel. */
public class RedlockConfigurationConfigurer extends OptionConfigurer {

    /** Called by Camel. */
    public RedlockConfigurationConfigurer() {
        super(new BeanOptions(RedlockConfiguration.class));
    }
}
