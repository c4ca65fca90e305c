// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.Aware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/**
 * Knows the methods that Spring calls on the bean itself and not on its proxy, such as init and destroy methods.
 * {@code @WithLock} takes no lock in such a call, so {@link WithLockScanner} refuses them.
 */
record UnproxiedMethods(Class<?> bean, AbstractBeanDefinition definition) {

    private static final String AT_THE_START =
            "Move the work to a method with @WithLock and @EventListener(ApplicationReadyEvent.class).";
    private static final String AT_THE_STOP =
            "Move the work to a method with @WithLock and @EventListener(ContextClosedEvent.class)."
                    + " If only your own code should call the method, declare the bean with @Bean(destroyMethod = \"\").";

    /** By name, because the application may lack the annotations of Jakarta. */
    private static final List<String> INJECTIONS = List.of(
            "org.springframework.beans.factory.annotation.Autowired",
            "org.springframework.beans.factory.annotation.Value",
            "jakarta.annotation.Resource",
            "jakarta.inject.Inject");

    /** Says why the annotation has no effect on this method, and what to write instead. */
    Optional<String> obstacle(Method method) {
        if (isInit(method)) {
            return obstacle("as the bean's init method", AT_THE_START);
        }
        if (isInjection(method)) {
            return obstacle("to inject a value into the bean", AT_THE_START);
        }
        return isDestroy(method) ? obstacle("as the bean's destroy method", AT_THE_STOP) : Optional.empty();
    }

    private static Optional<String> obstacle(String occasion, String cure) {
        return Optional.of(
                "Spring calls this method " + occasion + ". That call passes no proxy, and takes no lock. " + cure);
    }

    private boolean isInit(Method method) {
        return has(method, "jakarta.annotation.PostConstruct")
                || overrides(method, InitializingBean.class)
                || isNamed(method, definition.getInitMethodNames());
    }

    private boolean isInjection(Method method) {
        return INJECTIONS.stream().anyMatch(annotation -> has(method, annotation))
                || ClassUtils.getAllInterfacesForClassAsSet(bean).stream()
                        .filter(type -> Aware.class.isAssignableFrom(type)
                                && type.getName().startsWith("org.springframework."))
                        .anyMatch(type -> overrides(method, type));
    }

    private boolean isDestroy(Method method) {
        if (definition.isPrototype()) {
            return false; // Spring never destroys it.
        }
        return has(method, "jakarta.annotation.PreDestroy")
                || overrides(method, DisposableBean.class)
                || isNamed(method, destroyMethods());
    }

    boolean hasUnannotatedDestroyMethod() {
        String[] names = destroyMethods();
        return DisposableBean.class.isAssignableFrom(bean)
                || (names != null && Stream.of(names).anyMatch(name -> !name.isEmpty()));
    }

    /** Unless the definition names them, Spring infers {@code close} or {@code shutdown}. */
    private String @Nullable [] destroyMethods() {
        String named = definition.getDestroyMethodName();
        boolean infers = AbstractBeanDefinition.INFER_METHOD.equals(named)
                || (named == null && AutoCloseable.class.isAssignableFrom(bean));
        if (!infers) {
            return definition.getDestroyMethodNames();
        }
        return Stream.of("close", "shutdown")
                .filter(name -> !DisposableBean.class.isAssignableFrom(bean) && ClassUtils.hasMethod(bean, name))
                .limit(1)
                .toArray(String[]::new);
    }

    private boolean overrides(Method method, Class<?> type) {
        return type.isAssignableFrom(bean) && ClassUtils.hasMethod(type, method.getName(), method.getParameterTypes());
    }

    private static boolean has(Method method, String annotation) {
        return MergedAnnotations.from(method).isPresent(annotation);
    }

    private static boolean isNamed(Method method, String @Nullable [] names) {
        return names != null
                && method.getParameterCount() == 0
                && Arrays.asList(names).contains(method.getName());
    }
}
