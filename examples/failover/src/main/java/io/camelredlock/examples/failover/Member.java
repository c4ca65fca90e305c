// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockConstants;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.camel.Processor;
import org.apache.camel.main.Main;

/**
 * One of the JVMs that compete for the route. An application needs neither the {@link Probe} nor {@link ShortLeases}.
 */
final class Member {

    private Member() {}

    /**
     * Runs until SIGTERM. The arguments are its name, the Redis nodes, the ledger's file, false to break the safety,
     * and its inbox.
     */
    public static void main(String[] arguments) throws Exception {
        String name = arguments[0];
        boolean safe = Boolean.parseBoolean(arguments[3]);

        RedlockClusterService cluster = new RedlockClusterService();
        cluster.setMemberId(name);
        cluster.setNodes(arguments[1]);
        cluster.setKeyPrefix("redlock:");
        cluster.setResignWhenFailing(ShortLeases.FAILING_LIMIT.toMillis()); // An application allows about 30 s.
        cluster.setClusterActions(true); // Lets an operator pause the routes on all members.
        ShortLeases.applyTo(cluster); // An application keeps the defaults.

        Probe probe = new Probe(cluster, ShortLeases.STEP_DOWN_MARGIN);
        Ledger ledger = new Ledger(Path.of(arguments[2]), safe);
        Processor append = exchange -> {
            long token = Objects.requireNonNull(exchange.getProperty(RedlockConstants.FENCING_TOKEN, Long.class));
            probe.stallIfAsked();
            ledger.append(name, token);
        };

        Main camel = new Main();
        camel.bind("cluster", cluster);
        camel.configure().addRoutesBuilder(safe ? new OrdersRoute(append) : new UnsafeRoute(append));
        camel.configure().addRoutesBuilder(new InboxRoute(Path.of(arguments[4])));
        camel.addMainListener(probe);
        camel.run();
    }
}
