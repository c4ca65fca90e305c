// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.engine.OptionConfigurer;
import io.camelredlock.component.internal.options.BeanOptions;

/** Sets the options of a {@link RedlockIdempotentRepository} for Camel. */
public class RedlockIdempotentRepositoryConfigurer extends OptionConfigurer {

    /** Called by Camel. */
    public RedlockIdempotentRepositoryConfigurer() {
        super(new BeanOptions(RedlockIdempotentRepository.class));
    }
}
