// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.engine;

import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.spring.SpringCamelContext;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.PriorityOrdered;

/**
 * Tells the engines of Camel that Spring closes the application, and when it has destroyed the beans. Spring lets the
 * work of its executors finish only after Camel has stopped, so the engines stay open until then. The component's
 * {@code GracefulStop} has the whole order. This bean is a processor only because Spring creates those first, and so
 * destroys them last. Thread-safe.
 */
public final class SpringCloseSignal
        implements ApplicationListener<ContextClosedEvent>, DisposableBean, BeanPostProcessor, PriorityOrdered {

    /** The name under which {@code GracefulStop} looks for the future. */
    private static final String NAME = "camelRedlockEndOfSpring";

    private final ConfigurableApplicationContext spring;
    private final CompletableFuture<Boolean> destroyed = new CompletableFuture<>();

    public SpringCloseSignal(ConfigurableApplicationContext spring) {
        this.spring = spring;
    }

    /** False if Spring destroys only a single bean, or has failed to start. */
    public static boolean hasBegun(ConfigurableListableBeanFactory beans) {
        return Stream.of(beans.getBeanNamesForType(SpringCloseSignal.class, false, false))
                .anyMatch(name -> beans.getSingleton(name) instanceof SpringCloseSignal end && end.spring.isClosed());
    }

    /** A child context reports its close here too. */
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (spring.equals(event.getApplicationContext())) {
            Stream.of(spring.getBeanNamesForType(CamelContext.class, false, false))
                    .map(spring.getBeanFactory()::getSingleton)
                    .filter(SpringCamelContext.class::isInstance)
                    .map(SpringCamelContext.class::cast)
                    .filter(SpringCamelContext::isRunning)
                    .forEach(camel -> camel.getRegistry().bind(NAME, destroyed));
        }
    }

    /**
     * On the executor of asynchronous events, this listener could run after Camel has stopped and closed its engines.
     */
    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    /** The engines wait for their last calls and close on this thread. */
    @Override
    public void destroy() {
        destroyed.complete(true);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
