// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import io.camelredlock.component.internal.support.camel.ContextPlugins;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.camel.CamelContext;

/**
 * Finds the route that took a lock, so that the {@link HeldLocksReport} can show an operator where a lock is stuck.
 * Only components know routes, and several may share one engine. Thread-safe.
 */
public final class LockRouteLookup {

    private final Map<Object, Function<String, Optional<String>>> components = new ConcurrentHashMap<>();

    private LockRouteLookup() {}

    public static LockRouteLookup of(CamelContext context) {
        return ContextPlugins.once(context, LockRouteLookup.class, LockRouteLookup::new);
    }

    /** Replaces what the component has added before. */
    public void add(Object component, Function<String, Optional<String>> routeOf) {
        components.put(component, routeOf);
    }

    /** Empty if Java code took the lock. */
    Optional<String> routeOf(String lock) {
        return components.values().stream()
                .flatMap(routeOf -> routeOf.apply(lock).stream())
                .findAny();
    }
}
