// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockConstants;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.camel.Processor;
import org.apache.camel.main.Main;

/** One of the JVMs that compete for the route. Apart from the {@link Probe}, this is all that an application needs. */
final class Member {

    static final Duration TTL = Duration.ofSeconds(4);
    static final Duration STEP_DOWN_MARGIN = TTL.dividedBy(5);

    private Member() {}

    /** Runs until SIGTERM. The arguments are its name, the Redis nodes, the ledger's file, and false to break the safety. */
    public static void main(String[] arguments) throws Exception {
        String name = arguments[0];
        boolean safe = Boolean.parseBoolean(arguments[3]);

        RedlockClusterService cluster = new RedlockClusterService();
        cluster.setMemberId(name);
        cluster.setNodes(arguments[1]);
        cluster.setTtl(TTL.toMillis());
        cluster.setMaxTtl(TTL.toMillis());
        cluster.setStepDownMargin(STEP_DOWN_MARGIN.toMillis());
        cluster.setDriftFactor(0.05); // tolerates the slow replies of a busy machine

        Probe probe = new Probe(cluster, STEP_DOWN_MARGIN);
        Ledger ledger = new Ledger(Path.of(arguments[2]), safe);
        Processor append = exchange -> {
            long token = exchange.getProperty(RedlockConstants.FENCING_TOKEN, Long.class);
            probe.pauseIfAsked();
            ledger.append(name, token);
        };

        Main camel = new Main();
        camel.bind("cluster", cluster);
        camel.configure().addRoutesBuilder(safe ? new OrdersRoute(append) : new UnsafeRoute(append));
        camel.addMainListener(probe);
        camel.run();
    }
}
