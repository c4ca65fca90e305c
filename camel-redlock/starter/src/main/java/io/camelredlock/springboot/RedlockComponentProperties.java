// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The switch for the properties of the component. {@link SpringOptions} reads the options, and
 * {@code additional-spring-configuration-metadata.json} describes them to editors.
 *
 * @param enabled whether to apply these properties to the component
 */
@ConfigurationProperties(RedlockComponentProperties.PREFIX)
record RedlockComponentProperties(@DefaultValue("true") boolean enabled) {

    static final String PREFIX = "camel.component.redlock";
}
