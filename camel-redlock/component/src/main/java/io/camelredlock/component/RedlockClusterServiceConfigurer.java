// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.options.BeanOptions;
import io.camelredlock.component.internal.options.OptionConfigurer;

/** Sets the options of a {@link RedlockClusterService} for Camel. */
public class RedlockClusterServiceConfigurer extends OptionConfigurer {

    /** Called by Camel. */
    public RedlockClusterServiceConfigurer() {
        super(new BeanOptions(RedlockClusterService.class));
    }
}
