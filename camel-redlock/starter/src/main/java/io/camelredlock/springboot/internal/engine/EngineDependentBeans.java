// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.engine;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.ExtendedCamelContext;
import org.apache.camel.TypeConverters;
import org.apache.camel.console.DevConsole;
import org.apache.camel.console.DevConsoleRegistry;
import org.apache.camel.health.HealthCheckRegistry;
import org.apache.camel.health.HealthCheckRepository;
import org.apache.camel.model.Model;
import org.apache.camel.model.ModelLifecycleStrategy;
import org.apache.camel.spi.EndpointStrategy;
import org.apache.camel.spi.EventNotifier;
import org.apache.camel.spi.InterceptStrategy;
import org.apache.camel.spi.LifecycleStrategy;
import org.apache.camel.spi.LogListener;
import org.apache.camel.spi.ManagementStrategy;
import org.apache.camel.spi.RoutePolicyFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Gives Camel the beans that depend on the engine. Camel collects notifiers, policies and the like while Spring creates
 * its context. The engine needs that context, so Spring cannot create such a bean yet, and leaves it out in silence.
 */
public final class EngineDependentBeans {

    private final ConfigurableListableBeanFactory beans;
    private final String engineBean;

    public EngineDependentBeans(ConfigurableListableBeanFactory beans, String engineBean) {
        this.beans = beans;
        this.engineBean = engineBean;
    }

    /** Call it once all singletons exist, which is before Camel loads the routes. */
    public void addTo(CamelContext camel) {
        ExtendedCamelContext extension = camel.getCamelContextExtension();
        ManagementStrategy management = camel.getManagementStrategy();
        Model model = Objects.requireNonNull(extension.getContextPlugin(Model.class));
        addMissing(EventNotifier.class, management.getEventNotifiers(), management::addEventNotifier);
        addMissing(RoutePolicyFactory.class, camel.getRoutePolicyFactories(), camel::addRoutePolicyFactory);
        addMissing(InterceptStrategy.class, extension.getInterceptStrategies(), extension::addInterceptStrategy);
        addMissing(LifecycleStrategy.class, camel.getLifecycleStrategies(), camel::addLifecycleStrategy);
        addMissing(ModelLifecycleStrategy.class, model.getModelLifecycleStrategies(), model::addModelLifecycleStrategy);

        // Camel itself ignores a duplicate of these.
        dependents(LogListener.class).forEach(extension::addLogListener);
        dependents(EndpointStrategy.class).forEach(extension::registerEndpointCallback);
        dependents(TypeConverters.class)
                .forEach(bean -> camel.getTypeConverterRegistry().addTypeConverters(bean));
        Optional.ofNullable(HealthCheckRegistry.get(camel))
                .ifPresent(health -> dependents(HealthCheckRepository.class).forEach(health::register));
        Optional.ofNullable(DevConsoleRegistry.get(camel))
                .ifPresent(consoles -> dependents(DevConsole.class).forEach(consoles::register));
    }

    private <T> void addMissing(Class<T> type, Collection<T> present, Consumer<T> add) {
        dependents(type).filter(bean -> !present.contains(bean)).forEach(add);
    }

    /** Creates lazy beans first, because Spring knows their dependencies only then. */
    private <T> Stream<T> dependents(Class<T> type) {
        return beans.getBeansOfType(type, false, true).entrySet().stream()
                .filter(bean -> needsEngine(bean.getKey(), new HashSet<>()))
                .map(Map.Entry::getValue);
    }

    private boolean needsEngine(String bean, Set<String> seen) {
        return bean.equals(engineBean)
                || (seen.add(bean)
                        && Stream.of(beans.getDependenciesForBean(bean)).anyMatch(next -> needsEngine(next, seen)));
    }
}
