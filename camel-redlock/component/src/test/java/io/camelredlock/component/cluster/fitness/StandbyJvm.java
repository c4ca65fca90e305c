// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.fitness;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.JvmProcess;
import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;

/**
 * A member with a working route, for any release. The arguments are the nodes, whether it balances with weight 0, and
 * the ttl.
 */
public final class StandbyJvm {

    private StandbyJvm() {}

    /** Starts the member with the short ttl. Its output goes to the journal. */
    public static JvmProcess start(String classPath, String nodes, boolean balances, Journal journal) {
        return JvmProcess.of(StandbyJvm.class)
                .classPath(classPath)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                .arguments(nodes, String.valueOf(balances), String.valueOf(TestMember.TTL.toMillis()))
                .onLine(journal::write)
                .start();
    }

    public static void main(String[] arguments) throws Exception {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(arguments[0]);
        service.setKeyPrefix("redlock:");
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
