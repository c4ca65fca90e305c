// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.NativeDetector;

/**
 * Moves {@link RedlockReadinessIndicator} from {@code /actuator/health} to the readiness probe, if that is on. Spring
 * Boot has no properties for the former, and declaring the latter by properties would change its other members and its
 * status codes. A group that the application declares stays as it is.
 *
 * <p>It uses proxies and reflection because Spring Boot 3 and 4 have the types in different packages. If a later
 * release changes their methods, it warns and leaves the groups as they are.
 */
final class HealthGroups implements BeanPostProcessor {

    private static final Logger LOG = LoggerFactory.getLogger(HealthGroups.class);
    private static final String INDICATOR = "redlockReadiness";

    private record Adjusted(Object group, Object proxy) {}

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        // A native executable cannot define proxies at run time.
        if (!isGroups(bean, name) || NativeDetector.inNativeImage()) {
            return bean;
        }
        try {
            checkMethods(bean.getClass());
        } catch (NoSuchMethodException changed) {
            LOG.warn(
                    "/actuator/health may be DOWN while Redis is down, because this Spring Boot release lacks {}."
                            + " Use /actuator/health/liveness as the liveness probe, and add redlockReadiness to the"
                            + " group readiness, or use a supported release",
                    changed.getMessage());
            return bean;
        }
        Object groups = intercept(bean, "get", call -> withIndicatorIfProbe(call.proceed()));
        // Spring Boot recognizes the primary group by identity. It lists the groups only in the health of that one.
        AtomicReference<@Nullable Adjusted> latest = new AtomicReference<>();
        return intercept(groups, "getPrimary", call -> {
            Object group = Objects.requireNonNull(call.proceed());
            return Objects.requireNonNull(latest.updateAndGet(known -> adjust(group, known)))
                    .proxy();
        });
    }

    @SuppressWarnings("ReferenceEquality")
    private static Adjusted adjust(Object group, @Nullable Adjusted known) {
        return known != null && known.group() == group ? known : new Adjusted(group, withoutIndicator(group));
    }

    /** Either name suffices, so a release may change one of them. */
    private static boolean isGroups(Object bean, String name) {
        return name.equals("healthEndpointGroups")
                || bean.getClass().getName().endsWith(".AutoConfiguredHealthEndpointGroups");
    }

    /**
     * Checks that Spring Boot's types still have the methods that we intercept. A proxy would silently miss one that
     * has another name.
     */
    @SuppressWarnings("ReturnValueIgnored") // each look-up throws if it finds nothing
    private static void checkMethods(Class<?> groups) throws NoSuchMethodException {
        groups.getMethod("getPrimary").getReturnType().getMethod("isMember", String.class);
        groups.getMethod("get", String.class);
    }

    private static Object withoutIndicator(Object group) {
        return intercept(group, "isMember", call -> INDICATOR.equals(call.getArguments()[0]) ? false : call.proceed());
    }

    /** In the probes that Spring Boot has made itself, our indicator belongs where {@code readinessState} does. */
    private static @Nullable Object withIndicatorIfProbe(@Nullable Object group) {
        if (group == null || !group.getClass().getSimpleName().equals("AvailabilityProbesHealthEndpointGroup")) {
            return group;
        }
        return intercept(group, "isMember", call -> {
            if (INDICATOR.equals(call.getArguments()[0])) {
                call.getArguments()[0] = "readinessState";
            }
            return call.proceed();
        });
    }

    private static Object intercept(Object target, String method, MethodInterceptor replacement) {
        ProxyFactory proxy = new ProxyFactory(target);
        proxy.addAdvice((MethodInterceptor)
                call -> call.getMethod().getName().equals(method) ? replacement.invoke(call) : call.proceed());
        return proxy.getProxy(target.getClass().getClassLoader());
    }
}
