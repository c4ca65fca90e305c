// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockIdempotentRepository;
import java.io.File;
import java.io.IOException;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.spi.IdempotentRepository;

/**
 * A member JVM that consumes the {@link OrderQueue} through an idempotent consumer, with default options. It prints
 * {@code begins}, {@code ends} and {@code hangs} with the order's id, the fencing token and the machine's monotonic
 * time.
 */
final class OrderConsumerJvm extends RouteBuilder {

    static final int CONSUMERS = 4;

    /** The first member to work on an order with this prefix hangs before the work has its effect. */
    static final String HANGS_BEFORE_EFFECT = "before-";

    /**
     * The first member to work on an order with this prefix hangs between the effect and the repository's {@code
     * confirm}.
     */
    static final String HANGS_AFTER_EFFECT = "after-";

    private static final long WORK_MILLIS = 10;

    private final IdempotentRepository repository;
    private final File hangs;

    private OrderConsumerJvm(IdempotentRepository repository, File hangs) {
        this.repository = repository;
        this.hangs = hangs;
    }

    /**
     * The arguments are the nodes, the broker, a folder that all members share, and the repository's simple class name.
     */
    public static void main(String[] arguments) throws Exception {
        CamelContext context = new DefaultCamelContext();
        context.disableJMX();
        context.addComponent("jms", OrderQueue.client(arguments[1]));
        IdempotentRepository repository;
        if (arguments[3].equals(RedisSetRepository.class.getSimpleName())) {
            repository = new RedisSetRepository(arguments[0]);
        } else {
            RedlockConfiguration options =
                    context.getComponent("redlock", RedlockComponent.class).getConfiguration();
            options.setNodes(arguments[0]);
            options.setKeyPrefix("redlock:");
            repository = new RedlockIdempotentRepository("orders");
        }
        context.addRoutes(new OrderConsumerJvm(repository, new File(arguments[2])));
        context.start();
        Thread.currentThread().join(); // until the test kills it
    }

    @Override
    public void configure() {
        from("jms:orders?concurrentConsumers=" + CONSUMERS)
                .idempotentConsumer(header("orderId"), repository)
                .process(this::work);
    }

    private void work(Exchange exchange) throws IOException, InterruptedException {
        print("begins", exchange);
        Thread.sleep(WORK_MILLIS);
        hangOnce(HANGS_BEFORE_EFFECT, exchange);
        print("ends", exchange);
        hangOnce(HANGS_AFTER_EFFECT, exchange);
    }

    private void hangOnce(String prefix, Exchange exchange) throws IOException, InterruptedException {
        if (id(exchange).startsWith(prefix) && new File(hangs, id(exchange)).createNewFile()) {
            print("hangs", exchange);
            Thread.currentThread().join();
        }
    }

    private static void print(String event, Exchange exchange) {
        long token = exchange.getMessage().getHeader(RedlockConstants.FENCING_TOKEN, 0L, Long.class);
        System.out.println(event + " " + id(exchange) + " " + token + " " + System.nanoTime());
    }

    private static String id(Exchange exchange) {
        return exchange.getMessage().getHeader("orderId", String.class);
    }
}
