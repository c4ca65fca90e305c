// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.engine.OptionConfigurer;
import io.camelredlock.component.internal.options.BeanOptions;

/** Sets the options of a {@link RedlockLeadershipPolicy} for Camel. */
public class RedlockLeadershipPolicyConfigurer extends OptionConfigurer {

    /** Called by Camel. */
    public RedlockLeadershipPolicyConfigurer() {
        super(new BeanOptions(RedlockLeadershipPolicy.class));
    }
}
