// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.engine.OptionConfigurer;
import io.camelredlock.component.internal.options.BeanOptions;

/** Sets the options of a {@link RedlockClusterService} for Camel. */
public class RedlockClusterServiceConfigurer extends OptionConfigurer {

    /** Called by Camel. */
    public RedlockClusterServiceConfigurer() {
        super(new BeanOptions(RedlockClusterService.class));
    }
}
