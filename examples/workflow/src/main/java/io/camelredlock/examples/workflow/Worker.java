// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.workflow;

import io.camelredlock.component.RedlockComponent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.main.BaseMainSupport;
import org.apache.camel.main.Main;
import org.apache.camel.main.MainListenerSupport;

/** A JVM that runs one part of the workflow. */
final class Worker {

    private Worker() {}

    /**
     * Runs until its parent exits. The arguments are the part and the addresses of the {@link Servers}. The parts are
     * {@code reserve}, {@code charge}, {@code ship}, and two that charge badly: {@code stumble} fails once, and
     * {@code linger} takes only the first run and pauses before it writes.
     */
    public static void main(String[] arguments) throws Exception {
        Servers.Addresses servers = new Servers.Addresses(arguments[1], arguments[2], arguments[3]);

        Main camel = new Main();
        camel.bind("redlock", redlock(servers));
        camel.bind("jms", JmsComponent.jmsComponentAutoAcknowledge(new ActiveMQJMSConnectionFactory(servers.broker())));
        camel.configure().addRoutesBuilder(routes(arguments[0], new OrderTable(servers.dataSource())));
        camel.addMainListener(new MainListenerSupport() {
            @Override
            public void afterStart(BaseMainSupport main) {
                System.out.println("READY");
            }
        });
        camel.run();
    }

    private static RedlockComponent redlock(Servers.Addresses servers) {
        RedlockComponent redlock = new RedlockComponent();
        redlock.getConfiguration().setNodes(servers.redis());
        redlock.getConfiguration().setKeyPrefix("redlock:");
        redlock.getConfiguration().setTtl(WorkflowExample.TTL.toMillis());
        redlock.getConfiguration().setMaxTtl(WorkflowExample.MAX_TTL.toMillis());
        return redlock;
    }

    private static RouteBuilder routes(String part, OrderTable orders) {
        return switch (part) {
            case "reserve" -> new ReserveRoute(orders);
            case "charge" -> new ChargeRoute("jms:charge?transacted=true", orders, () -> {});
            case "stumble" -> new ChargeRoute("jms:charge?transacted=true", orders, failingOnce());
            // Without the selector, the broker may send the second run to this JVM while it is frozen.
            case "linger" -> new ChargeRoute("jms:charge?transacted=true&selector=run='first'", orders, Worker::linger);
            case "ship" -> new ShipRoute(orders);
            default -> throw new IllegalArgumentException("no such part of the workflow: " + part);
        };
    }

    private static Runnable failingOnce() {
        AtomicBoolean failed = new AtomicBoolean();
        return () -> {
            if (!failed.getAndSet(true)) {
                System.out.println("FAILED  the first attempt to charge; the broker delivers the order again");
                throw new IllegalStateException("The bank did not answer.");
            }
        };
    }

    /** Waits for a line on standard input. */
    private static void linger() {
        System.out.println("LINGERS");
        try {
            while (System.in.read() != '\n') {
                // skip the rest of the line
            }
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }
}
