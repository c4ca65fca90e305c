// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.handovers.Partner.Act;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Session;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.camel.CamelContext;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.model.RouteDefinition;

/**
 * A durable subscription on a real broker, which allows one connection with its client id. Each commit brings the next
 * message.
 */
final class DurableSubscription implements Source {

    /** Stands between a caller and one method of JMS. */
    private interface Tap {
        Object around(String method, Callable<Object> call) throws Exception;
    }

    private final Partner partner;
    private final JmsBroker broker;
    private final String name;
    private final ConnectionFactory publisher;
    private final Map<String, Integer> uncommitted = new ConcurrentHashMap<>();

    DurableSubscription(Partner partner, JmsBroker broker, String name) {
        this.partner = partner;
        this.broker = broker;
        this.name = name;
        this.publisher = broker.component().getConnectionFactory();
        try (JMSContext jms = publisher.createContext()) {
            jms.setClientID(name);
            jms.createDurableConsumer(jms.createTopic(name), name).close();
        }
        publish(0);
    }

    private void publish(int item) {
        try (JMSContext jms = publisher.createContext()) {
            jms.createProducer().send(jms.createTopic(name), String.valueOf(item));
        }
    }

    @Override
    public RouteDefinition route(CamelContext context, Function<String, RouteDefinition> from) {
        String member = context.getName();
        JmsComponent jms = broker.transacted();
        jms.setConnectionFactory(tap(ConnectionFactory.class, jms.getConnectionFactory(), (method, call) -> {
            Object result = call.call();
            return result instanceof Connection opened ? watch(member, opened) : result;
        }));
        context.addComponent("jms", jms);
        return from.apply("jms:topic:" + name + "?cacheLevelName=CACHE_CONSUMER&clientId=" + name
                        + "&durableSubscriptionName=" + name)
                .process(exchange -> {
                    int item = exchange.getMessage().getBody(int.class);
                    uncommitted.put(member, item);
                    partner.perform(member, Act.READ, item);
                });
    }

    private Connection watch(String member, Connection connection) {
        partner.perform(member, Act.OPEN);
        return tap(Connection.class, connection, (method, call) -> {
            if (method.equals("close")) {
                partner.perform(member, Act.CLOSE);
            }
            Object result = call.call();
            return result instanceof Session session ? watch(member, session) : result;
        });
    }

    private Session watch(String member, Session session) {
        return tap(Session.class, session, (method, call) -> {
            Integer item = method.matches("commit|rollback") ? uncommitted.remove(member) : null;
            if (item != null && method.equals("commit") && partner.acknowledge(member, item) && partner.has(item + 1)) {
                // At a stop, Spring interrupts a commit that outlasts the receive timeout, as one with this connection
                // could.
                new Thread(() -> publish(item + 1)).start();
            }
            return call.call();
        });
    }

    private static <T> T tap(Class<T> type, T real, Tap tap) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    try {
                        return tap.around(method.getName(), () -> method.invoke(real, arguments));
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                }));
    }
}
