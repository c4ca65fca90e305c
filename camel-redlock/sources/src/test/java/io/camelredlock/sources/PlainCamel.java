// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.testkit.LeaderChangeDrill.Member;
import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;

/** A bare Camel context, with hand-made {@link Clients}. */
final class PlainCamel implements Platform {

    @Override
    public Member start(Application application, String nodes, boolean startsRoutes) throws Exception {
        CamelContext camel = new DefaultCamelContext();
        RedlockClusterService cluster = new RedlockClusterService();
        cluster.setNodes(nodes);
        cluster.setKeyPrefix("redlock:");
        cluster.setClusterId("shop");
        camel.addService(cluster);
        application.properties().forEach(camel.getPropertiesComponent()::addInitialProperty);
        String scheme = application.row().scheme();
        AutoCloseable clients = Clients.addTo(camel, scheme);
        application.guidesComponent().ifPresent(component -> camel.addComponent(scheme, component));
        camel.addRoutes(application.routes());
        camel.setAutoStartup(startsRoutes);
        camel.start();
        return new Member(camel, () -> {
            try (clients) {
                camel.close();
            }
        });
    }
}
