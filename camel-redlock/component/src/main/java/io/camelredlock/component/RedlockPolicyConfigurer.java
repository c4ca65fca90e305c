// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.engine.OptionConfigurer;
import io.camelredlock.component.internal.options.BeanOptions;

/** Sets the options of a {@link RedlockPolicy} for Camel. */
public class RedlockPolicyConfigurer extends OptionConfigurer {

    /** Called by Camel. */
    public RedlockPolicyConfigurer() {
        super(new BeanOptions(RedlockPolicy.class));
    }
}
