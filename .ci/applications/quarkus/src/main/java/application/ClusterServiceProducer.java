// SPDX-License-Identifier: Apache-2.0
package application;

import io.camelredlock.component.RedlockClusterService;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Camel finds the cluster service among the beans. */
public class ClusterServiceProducer {

    @Produces
    @Singleton
    RedlockClusterService cluster(@ConfigProperty(name = "redis.nodes") String nodes) {
        RedlockClusterService cluster = new RedlockClusterService();
        cluster.setNodes(nodes);
        return cluster;
    }
}
