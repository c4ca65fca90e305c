// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties of the actuator endpoint.
 *
 * @param allowActions whether callers of the endpoint may free locks, resign, and abandon, disable and enable
 *     namespaces
 */
@ConfigurationProperties(RedlockEndpointProperties.PREFIX)
record RedlockEndpointProperties(@DefaultValue("false") boolean allowActions) {

    static final String PREFIX = "management.endpoint.redlock";
}
