// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.fitness;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.TestRoutes;
import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;

/** A member with a working route, for any release. The arguments are the nodes, whether it balances with weight 0, and the ttl. */
final class StandbyJvm {

    private StandbyJvm() {}

    public static void main(String[] arguments) throws Exception {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(arguments[0]);
        service.setTtl(Long.parseLong(arguments[2]));
        if (Boolean.parseBoolean(arguments[1])) {
            service.setBalance(true);
            service.setWeight(0);
        }
        CamelContext context = new DefaultCamelContext();
        context.addService(service);
        context.addRoutes(TestRoutes.master("orders", "work", exchange -> System.out.println("standby works")));
        context.start();
        System.out.println("standby is up");
        Thread.currentThread().join(); // until it is killed
    }
}
