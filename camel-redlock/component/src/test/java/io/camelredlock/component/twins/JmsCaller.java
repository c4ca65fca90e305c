// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.twins;

import io.camelredlock.component.twins.shop.Run;
import io.camelredlock.component.twins.shop.TwinCase;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.TransactionRolledBackException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.camel.CamelContext;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.component.jms.ConsumerType;
import org.apache.camel.component.jms.DefaultJmsMessageListenerContainer;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.spi.TransactedPolicy;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.core.JmsTemplate;

/** A transacted {@code jms:} consumer. Its rows are messages that it sends in the session of the order. */
final class JmsCaller extends RouteCaller {

    /** The caller whose transaction manager reports its commits. */
    static final String REPORTING = "JMS_REPORTING";

    private final AtomicBoolean isSpoilt = new AtomicBoolean();
    private final ObservationRegistry observations = ObservationRegistry.create();
    private final SingleConnectionFactory connection;
    private final JmsTransactionManager manager;

    /** It has a connection of its own, so it joins no transaction. */
    private final CachingConnectionFactory outside;

    JmsCaller(Run run, ConnectionFactory broker) {
        super(run);
        outside = new CachingConnectionFactory(broker);
        connection = new SingleConnectionFactory(broker) {
            @Override
            protected Session getSession(Connection shared, Integer mode) throws JMSException {
                return spoilable(createSession(shared, mode));
            }
        };
        manager = new JmsTransactionManager(connection);
        observations
                .observationConfig()
                .observationHandler(DefaultMeterObservationHandler.builder(run.witness.registry())
                        .build());
    }

    /** A commit fails as it does after a fail-over of the broker. */
    private Session spoilable(Session session) {
        ProxyFactory proxy = new ProxyFactory(session);
        proxy.addAdvice((MethodInterceptor) call -> {
            if (call.getMethod().getName().equals("commit") && isSpoilt.getAndSet(false)) {
                session.rollback();
                JMSException failure = new TransactionRolledBackException("The broker has failed over.");
                run.witness.note("failure", failure);
                throw failure;
            }
            return call.proceed();
        });
        return (Session) proxy.getProxy();
    }

    @Override
    TransactedPolicy policy(String propagation) {
        return policy(manager, propagation);
    }

    @Override
    public void prepare(CamelContext context) {
        super.prepare(context);
        // A look creates the queue. Artemis fails one of two clients that do so at once.
        messagesIn(run.name);
        rows();
        JmsComponent jms = JmsComponent.jmsComponent(connection);
        jms.setLazyCreateTransactionManager(!run.played.caller().equals(TwinCase.JMS_LOCAL));
        if (run.played.caller().equals(REPORTING)) {
            manager.setTransactionSynchronization(JmsTransactionManager.SYNCHRONIZATION_ALWAYS);
            jms.setTransactionManager(manager);
        }
        jms.setErrorHandler(failure -> {
            if (!(failure instanceof TransactionRolledBackException)) {
                run.witness.note("failure", failure);
            }
        });
        jms.getConfiguration().setConsumerType(ConsumerType.Custom);
        jms.getConfiguration().setMessageListenerContainerFactory(endpoint -> {
            DefaultJmsMessageListenerContainer container = new DefaultJmsMessageListenerContainer(endpoint);
            container.setObservationRegistry(observations);
            return container;
        });
        context.addComponent("jms", jms);
    }

    @Override
    public String uri() {
        return "jms:" + run.name + "?transacted=true&receiveTimeout=50&recoveryInterval=50";
    }

    @Override
    public void deliver(ProducerTemplate template) {
        new JmsTemplate(outside).convertAndSend(run.name, "order");
        run.awaitCommit(this);
    }

    @Override
    public void write(String row) {
        JmsTemplate inside = new JmsTemplate(connection);
        inside.setSessionTransacted(true);
        inside.convertAndSend(run.name + "-rows", row);
    }

    @Override
    public List<String> rows() {
        return messagesIn(run.name + "-rows");
    }

    private List<String> messagesIn(String queue) {
        List<String> texts = new ArrayList<>();
        new JmsTemplate(outside).browse(queue, (session, browser) -> {
            Enumeration<?> messages = browser.getEnumeration();
            for (Object message : Collections.list(messages)) {
                texts.add(((TextMessage) message).getText());
            }
            return texts;
        });
        return texts.stream().sorted().toList();
    }

    @Override
    public void spoilCommit() {
        isSpoilt.set(true);
    }

    @Override
    public void end() {
        connection.destroy();
        run.witness.note("unacknowledged", messagesIn(run.name).size());
        outside.destroy();
        run.witness.registry().get("jms.message.process").timers(); // throws unless Spring has measured
    }
}
