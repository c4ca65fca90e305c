// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.setup;

import io.camelredlock.component.RedlockClusterServiceConfigurer;
import io.camelredlock.component.RedlockConfigurationConfigurer;
import io.camelredlock.component.RedlockIdempotentRepositoryConfigurer;
import io.camelredlock.component.RedlockLeadershipPolicyConfigurer;
import io.camelredlock.component.RedlockPolicyConfigurer;
import io.camelredlock.component.internal.support.options.StrictConfigurer;
import org.apache.camel.spi.ExtendedPropertyConfigurerGetter;
import org.apache.camel.spi.PropertyConfigurer;

/**
 * Sets the options of one of our beans through its generated configurer, and refuses an unknown one. A generated
 * configurer alone cannot read a duration such as {@code 30d} into a {@code long}. Camel finds the subclass for each
 * bean in {@code META-INF/services}.
 */
public abstract class BeanConfigurer extends StrictConfigurer {

    private <T extends PropertyConfigurer & ExtendedPropertyConfigurerGetter> BeanConfigurer(T generated) {
        super(generated, namesOf(generated));
    }

    /** For the cluster service. */
    public static final class OfService extends BeanConfigurer {
        public OfService() {
            super(new RedlockClusterServiceConfigurer());
        }
    }

    /** For the options of an engine as one object. */
    public static final class OfConfiguration extends BeanConfigurer {
        public OfConfiguration() {
            super(new RedlockConfigurationConfigurer());
        }
    }

    /** For the idempotent repository. */
    public static final class OfRepository extends BeanConfigurer {
        public OfRepository() {
            super(new RedlockIdempotentRepositoryConfigurer());
        }
    }

    /** For the policy of a leader's route. */
    public static final class OfLeadershipPolicy extends BeanConfigurer {
        public OfLeadershipPolicy() {
            super(new RedlockLeadershipPolicyConfigurer());
        }
    }

    /** For the policy that locks a route or block. */
    public static final class OfPolicy extends BeanConfigurer {
        public OfPolicy() {
            super(new RedlockPolicyConfigurer());
        }
    }
}
