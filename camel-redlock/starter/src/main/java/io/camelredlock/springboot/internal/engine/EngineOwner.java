// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.engine;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.core.Redlock;
import org.apache.camel.CamelContext;
import org.apache.camel.RuntimeCamelException;
import org.apache.camel.support.service.BaseService;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the cluster service or component behind the starter's {@link Redlock} bean. That owner opens a new engine
 * at each restart of Camel, while the bean stays the closed one, so the annotations get the latest engine here.
 * Thread-safe.
 */
public final class EngineOwner {

    private volatile @Nullable Opened opened;

    private record Opened(CamelContext context, @Nullable RedlockClusterService service, Redlock bean, Redlock latest) {

        /**
         * Whether the service or component has an engine that we may ask for. Asking one that has stopped would fail,
         * or open an engine that nobody closes.
         */
        boolean isActive() {
            return context.isStarted()
                    || ((service != null ? service : context.hasComponent("redlock")) instanceof BaseService owner
                            && (owner.isStarted() || (owner.isInit() && context.isStarting())));
        }
    }

    /** Opens the engine of the service, or else that of the component. */
    public Redlock open(CamelContext context, @Nullable RedlockClusterService service) {
        Redlock bean = engineOf(context, service);
        opened = new Opened(context, service, bean, bean);
        return bean;
    }

    /** Returns the latest engine in place of the starter's bean, and any other bean as it is. */
    Redlock successorOf(Redlock bean) {
        Opened known = opened;
        if (known == null || !known.bean().equals(bean)) {
            return bean;
        }
        Redlock latest = known.isActive() ? engineOf(known.context(), known.service()) : known.latest();
        if (!latest.equals(known.latest())) {
            opened = new Opened(known.context(), known.service(), bean, latest);
        }
        return latest;
    }

    private static Redlock engineOf(CamelContext context, @Nullable RedlockClusterService service) {
        if (service != null) {
            if (!service.isStarted()) {
                add(service, context);
            }
            return service.redlock();
        }
        RedlockComponent component = context.getComponent("redlock", RedlockComponent.class);
        if (!component.isStarted()) {
            component.start();
        }
        return component.redlock();
    }

    public static void add(RedlockClusterService service, CamelContext context) {
        try {
            if (!context.hasService(service)) {
                context.addService(service);
            }
        } catch (Exception failed) {
            throw RuntimeCamelException.wrapRuntimeException(failed);
        }
    }
}
