// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.clients.Callers;
import io.camelredlock.benchmarks.clients.Contestant;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockIdempotentRepository;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.camel.Exchange;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.impl.engine.DefaultUnitOfWork;
import org.apache.camel.support.DefaultExchange;

/**
 * Calls the idempotent repository as {@code idempotentConsumer} does: {@code add}, then {@code confirm}, each time with
 * a new key.
 */
final class NewKeys implements Contestant {

    private final DefaultCamelContext context = new DefaultCamelContext();
    private final RedlockIdempotentRepository repository = new RedlockIdempotentRepository("orders");

    NewKeys(String addresses) throws Exception {
        context.disableJMX();
        RedlockComponent redlock = context.getComponent("redlock", RedlockComponent.class);
        redlock.getConfiguration().setNodes(addresses);
        redlock.getConfiguration().setKeyPrefix("redlock:");
        context.addService(repository);
        context.start();
    }

    /** Returns a UUID from a cheap source. */
    static String key() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }

    @Override
    public String name() {
        return "add and confirm";
    }

    @Override
    public Runnable acquire(int caller) {
        String key = key();
        Exchange exchange = new DefaultExchange(context);
        exchange.getExchangeExtension().setUnitOfWork(new DefaultUnitOfWork(exchange));
        if (!repository.add(exchange, key)) {
            throw Callers.refused();
        }
        return () -> {
            boolean marked = repository.confirm(exchange, key);
            Objects.requireNonNull(exchange.getUnitOfWork()).done(exchange);
            if (!marked) {
                throw new IllegalStateException("the repository could not mark " + key + " as done");
            }
        };
    }

    @Override
    public void close() {
        context.stop();
    }
}
