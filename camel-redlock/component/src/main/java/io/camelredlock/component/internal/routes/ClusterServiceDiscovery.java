// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.internal.options.PropertiesAndEnvironment;
import java.util.ArrayList;
import java.util.List;
import org.apache.camel.CamelContext;
import org.apache.camel.VetoCamelContextStartException;
import org.apache.camel.support.LifecycleStrategySupport;

/**
 * Adds cluster services from the registry or from properties before the first route needs one.
 *
 * <p>Camel 4.22 makes the part about properties unnecessary (CAMEL-22616).
 */
public final class ClusterServiceDiscovery extends LifecycleStrategySupport {

    @Override
    public void onContextInitializing(CamelContext context) throws VetoCamelContextStartException {
        List<RedlockClusterService> services =
                new ArrayList<>(context.getRegistry().findByType(RedlockClusterService.class));
        if (services.isEmpty()
                && context.hasServices(RedlockClusterService.class).isEmpty()) {
            new PropertiesAndEnvironment(context, System.getenv(), System.getProperties())
                    .service()
                    .ifPresent(services::add);
        }
        services.removeIf(context::hasService);
        try {
            for (RedlockClusterService service : services) {
                context.addService(service);
            }
        } catch (Exception refused) {
            throw new VetoCamelContextStartException(
                    "The Redlock cluster service cannot be added: " + refused.getMessage(), refused, context);
        }
    }
}
