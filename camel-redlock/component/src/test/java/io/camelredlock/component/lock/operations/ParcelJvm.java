// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.lock.operations.ParcelLedger.Act;
import io.camelredlock.component.lock.operations.ParcelLedger.Line;
import java.nio.file.Path;
import java.util.List;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Predicate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.model.RouteDefinition;
import org.springframework.jms.connection.CachingConnectionFactory;

/**
 * A member that runs stages of a workflow as the manual advises. The arguments are the nodes, the broker, the folder of
 * the ledger, the preset, the operation that receives a lock, and the stages. The stage {@code audit} only competes for
 * the lock. It prints {@code up} once it can take locks.
 */
final class ParcelJvm extends RouteBuilder {

    /** What happens to a parcel, once. The header {@code mishap} names it. */
    enum Mishap {
        NONE,
        FAILS_BEFORE_PACKING,
        FAILS_AFTER_PACKING,
        FAILS_AFTER_SENDING,
        HANGS_AFTER_PACKING,
        SENT_TWICE,
        AUDITED
    }

    private static final String LOCK = "redlock:parcels?lockName=parcel-${body}";

    private final ParcelLedger ledger;
    private final String operation;
    private final List<String> stages;

    private ParcelJvm(String[] arguments) {
        ledger = new ParcelLedger(Path.of(arguments[2]));
        operation = arguments[4];
        stages = List.of(arguments).subList(5, arguments.length);
    }

    public static void main(String[] arguments) throws Exception {
        CamelContext context = new DefaultCamelContext();
        context.disableJMX();
        RedlockComponent component = context.getComponent("redlock", RedlockComponent.class);
        component.getConfiguration().setNodes(arguments[0]);
        component.getConfiguration().setKeyPrefix("redlock:");
        component.getConfiguration().setPreset(arguments[3]);
        context.addComponent(
                "jms",
                JmsComponent.jmsComponent(
                        new CachingConnectionFactory(new ActiveMQJMSConnectionFactory(arguments[1]))));
        context.addRoutes(new ParcelJvm(arguments));
        context.start();
        context.createProducerTemplate().requestBody("direct:ready", "");
        System.out.println("up");
        Thread.currentThread().join();
    }

    @Override
    public void configure() {
        errorHandler(defaultErrorHandler().logExhausted(false));
        from("direct:ready").to("redlock:ready?timeout=2m");
        for (String stage : stages) {
            boolean receives = stage.equals("pack") || stage.equals("ship");
            RouteDefinition route = from("jms:" + stage
                            + "?transacted=true&concurrentConsumers=3&errorHandlerLogStackTrace=false")
                    .to(receives ? LOCK + "&operation=" + operation : LOCK)
                    .process(exchange -> work(stage, exchange));
            if (stage.equals("pick")) {
                route.to(LOCK + "&operation=handover")
                        .to("jms:pack")
                        .filter(is(Mishap.AUDITED))
                        .to("jms:audit");
            } else if (stage.equals("pack")) {
                route.to(LOCK + "&operation=handover")
                        .to("jms:ship")
                        .process(exchange -> failOnce(Mishap.FAILS_AFTER_SENDING, stage, exchange))
                        .filter(is(Mishap.SENT_TWICE))
                        .to("jms:ship");
            }
        }
    }

    private void work(String stage, Exchange exchange) throws InterruptedException {
        boolean isAdopted =
                exchange.getMessage().getHeader(RedlockConstants.ADOPTED, operation.equals("adopt"), Boolean.class);
        write(isAdopted ? Act.ADOPTS : Act.ACQUIRES, stage, exchange);
        try {
            failOnce(Mishap.FAILS_BEFORE_PACKING, stage, exchange);
            if (isAdopted || !ledger.has(parcelOf(exchange), Act.WORKS, stage)) {
                Thread.sleep(100); // the work
                write(Act.WORKS, stage, exchange);
                if (stage.equals("pack") && is(Mishap.HANGS_AFTER_PACKING).matches(exchange)) {
                    write(Act.HANGS, stage, exchange);
                    Thread.currentThread().join();
                }
            }
            failOnce(Mishap.FAILS_AFTER_PACKING, stage, exchange);
        } finally {
            write(Act.LEAVES, stage, exchange);
        }
    }

    private void failOnce(Mishap mishap, String stage, Exchange exchange) {
        if (stage.equals("pack") && is(mishap).matches(exchange) && !ledger.has(parcelOf(exchange), Act.FAILS, stage)) {
            write(Act.FAILS, stage, exchange);
            throw new IllegalStateException(mishap.name());
        }
    }

    private static Predicate is(Mishap mishap) {
        return exchange -> mishap.name().equals(exchange.getMessage().getHeader("mishap"));
    }

    private void write(Act act, String stage, Exchange exchange) {
        long token = exchange.getMessage().getHeader(RedlockConstants.FENCING_TOKEN, 0L, Long.class);
        ledger.append(
                parcelOf(exchange),
                new Line(act, stage, token, ProcessHandle.current().pid()));
    }

    private static int parcelOf(Exchange exchange) {
        return exchange.getMessage().getBody(Integer.class);
    }
}
