// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.engine.BeanOptions;
import io.camelredlock.component.internal.engine.OptionConfigurer;

/** Sets the options of a {@link RedlockPolicy} for Camel. */
public class RedlockPolicyConfigurer extends OptionConfigurer {

    /** Called by Camel. */
    public RedlockPolicyConfigurer() {
        super(new BeanOptions(RedlockPolicy.class));
    }
}
