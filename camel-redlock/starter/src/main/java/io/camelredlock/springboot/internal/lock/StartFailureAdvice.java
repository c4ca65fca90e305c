// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import io.camelredlock.component.internal.support.options.Durations;
import io.camelredlock.core.RedlockOptions;
import java.time.Duration;
import java.util.List;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Words the advice for a start that {@code @WithLock} fails, because its ttl is too long or Spring makes no proxies.
 * The cure depends on how the application is set up, so this class finds the property that the user must change.
 */
record StartFailureAdvice(ListableBeanFactory beans, Environment environment) {

    private static final String SERVICE = "camel.cluster.redlock.";
    private static final String COMPONENT = "camel.component.redlock.";

    /** A longer {@code ttl} is safe in one rolling update, whereas a new {@code maxTtl} is not. */
    String allow(Duration ttl, RedlockOptions options) {
        String value = Durations.text(ttl);
        String problem = "ttl is " + value + ", but the engine allows at most "
                + Durations.text(options.shortestMaxTtl())
                + ". The engine extends the lock while the method runs, so you can usually remove ttl. Otherwise ";
        if (options.mixedTtl() && ttl.compareTo(RedlockOptions.LONGEST_MIXED_TTL) <= 0) {
            return problem + "set " + option("ttl", "ttl", value) + ".";
        }
        if (ttl.compareTo(options.maxTtl()) <= 0) {
            return problem + "finish the rolling update, and remove " + option("previous-max-ttl", "previousMaxTtl", "")
                    + ".";
        }
        return problem + "set " + option("max-ttl", "maxTtl", value)
                + " in all members. Running members need two rolling updates for that: see previousMaxTtl.";
    }

    private String option(String property, String option, String value) {
        String assignment = value.isEmpty() ? "" : "=" + value;
        if (beans.containsBeanDefinition("camelRedlockEngine")) {
            if (hasNodes(SERVICE) || environment.getProperty(SERVICE + "enabled", Boolean.class, false)) {
                return SERVICE + property + assignment;
            }
            if (hasNodes(COMPONENT)) {
                return COMPONENT + property + assignment;
            }
        }
        return option + assignment + " in your own Redlock or RedlockClusterService bean";
    }

    private boolean hasNodes(String prefix) {
        return Binder.get(environment).bind(prefix + "nodes", String[].class).isBound();
    }

    /** For an application in which Spring makes no proxies at all. */
    String turnOnProxies() {
        List<String> obstacles = List.of("spring.aop.auto", "spring.aop.proxy-target-class").stream()
                .filter(property -> is(property, "false"))
                .map(property -> property + "=false")
                .toList();
        return obstacles.isEmpty()
                ? "Do not exclude Spring Boot's AopAutoConfiguration."
                : "Remove " + String.join(" and ", obstacles) + ".";
    }

    private boolean is(String property, String value) {
        return value.equalsIgnoreCase(environment.getProperty(property));
    }
}
