// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.routes.ClusterServiceDiscovery;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.ContextServicePlugin;

/**
 * Adds the cluster services from the registry to a context, or else creates one from the properties
 * {@code camel.cluster.redlock.*}. Camel 4.18 and later load this plugin.
 */
public final class RedlockContextPlugin implements ContextServicePlugin {

    /** Called by Camel. */
    public RedlockContextPlugin() {}

    /** Defers the work, because beans and properties are not available yet. */
    @Override
    public void load(CamelContext context) {
        context.addLifecycleStrategy(new ClusterServiceDiscovery());
    }
}
