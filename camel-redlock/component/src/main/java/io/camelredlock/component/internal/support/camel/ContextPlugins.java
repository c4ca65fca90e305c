// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.camel.CamelContext;
import org.apache.camel.ExtendedCamelContext;
import org.apache.camel.spi.LifecycleStrategy;

/** Keeps one instance of a class for each context, among the plug-ins of that context. Thread-safe. */
public final class ContextPlugins {

    private ContextPlugins() {}

    /** Returns the instance, and creates it at the first call. A {@link LifecycleStrategy} then begins to listen. */
    public static <T> T once(CamelContext context, Class<T> type, Supplier<T> create) {
        return once(context, type, create, _ -> {});
    }

    /**
     * Returns the instance, and runs an action after it has created one.
     *
     * @param create runs under a lock that all contexts share, so it must not block
     * @param afterwards gets the new instance outside that lock, and may call the application
     */
    public static <T> T once(CamelContext context, Class<T> type, Supplier<T> create, Consumer<T> afterwards) {
        ExtendedCamelContext plugins = context.getCamelContextExtension();
        T instance = plugins.getContextPlugin(type);
        if (instance != null) {
            return instance;
        }
        synchronized (ContextPlugins.class) {
            instance = plugins.getContextPlugin(type);
            if (instance != null) {
                return instance;
            }
            instance = create.get();
            if (instance instanceof LifecycleStrategy listener) {
                context.addLifecycleStrategy(listener);
            }
            plugins.addContextPlugin(type, instance);
        }
        afterwards.accept(instance);
        return instance;
    }
}
