// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import org.jspecify.annotations.Nullable;

/**
 * The values of the option {@code healthCheckMode}, which chooses when the health check reports DOWN, and
 * so whether an outage of Redis takes a member out of the load balancer.
 */
public enum HealthCheckMode {
    readiness,
    detailsOnly,
    startup;

    /** Null or an empty text leaves the option unset, and so selects the default. */
    public static HealthCheckMode parse(@Nullable String text) {
        return text == null || text.isBlank()
                ? startup
                : OptionValues.constant("healthCheckMode", text, HealthCheckMode.class);
    }
}
