// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties that every cluster service has. {@link SpringOptions} reads the options, and
 * {@code additional-spring-configuration-metadata.json} describes them to editors.
 *
 * @param enabled whether to create a cluster service
 * @param id the id of the service in the Camel context
 * @param order the order among several cluster services; lower comes first
 * @param attributes attributes by which a selector chooses among several cluster services
 */
@ConfigurationProperties(RedlockClusterProperties.PREFIX)
record RedlockClusterProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String id,
        @Nullable Integer order,
        @DefaultValue Map<String, Object> attributes) {

    static final String PREFIX = "camel.cluster.redlock";
}
