// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import io.camelredlock.component.RedlockClusterEvent.Kind;
import io.camelredlock.component.internal.support.camel.CamelVersionCheck;
import io.camelredlock.component.internal.support.camel.Contexts;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.options.EngineOptions;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.camel.CamelContext;
import org.apache.camel.CamelContextAware;
import org.apache.camel.health.HealthCheckRegistry;
import org.apache.camel.spi.CamelEvent;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the engine of a cluster service or component, and exposes it as health check, MBeans, meters and events.
 * Thread-safe.
 */
public final class EngineMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(EngineMonitor.class);

    private final CamelContextAware owner;
    private final MBeanRegistrar mbeans = new MBeanRegistrar();
    private @Nullable RedlockHealthCheck healthCheck;
    private volatile @Nullable OpenEngine running;

    public EngineMonitor(CamelContextAware owner) {
        this.owner = owner;
    }

    /**
     * Opens the engine, with meters that carry the label. The owner must not call this concurrently with {@link
     * #close}.
     */
    public CamelEngine open(EngineOptions options, String label, BiConsumer<Kind, String> onQuorum) {
        CamelContext context = Contexts.of(owner);
        CamelVersionCheck.check(context);
        boolean hasMicrometer =
                context.getClassResolver().resolveClass("io.micrometer.core.instrument.MeterRegistry") != null;
        Meters meters = hasMicrometer ? MicrometerMeters.in(context, label) : new Meters();
        if (!options.presetNote().isEmpty()) {
            LOG.info(options.presetNote()); // first, because the engine may refuse one of these options
        }
        CamelEngine engine = new CamelEngine(owner, options, meters);
        meters.watch(engine.redlock());
        meters.watch(engine.counters(), engine.jobs());
        QuorumWatch quorum = new QuorumWatch(engine, options.startupLimit());
        running = new OpenEngine(engine, meters, quorum, label);
        engine.repeat(QuorumWatch.PERIOD, "check the quorum", () -> quorum.check(onQuorum));
        return engine;
    }

    /**
     * Registers the health check, if the context has a registry for it. Without camel-health it has none, and the class
     * of the check must not be loaded.
     */
    public synchronized void registerHealthCheck(
            String label, Supplier<? extends EngineReport> report, Supplier<String> mode) {
        CamelContext context = Contexts.of(owner);
        HealthCheckRegistry registry = HealthCheckRegistry.get(context);
        if (registry != null && healthCheck == null) {
            // Ask now, and not when the engine opens: a supervising controller starts a service after its context.
            boolean isLate = context.isStarted() || context.isSuspending() || context.isSuspended();
            RedlockHealthCheck check =
                    new RedlockHealthCheck(label, report, mode, () -> Optional.ofNullable(running), isLate);
            healthCheck = registry.register(check) ? check : null; // another engine may have taken the id
        }
    }

    /**
     * Registers the owner's MBean, and with it that of the engine's locks. {@code keys} holds the parts of the object
     * name: a name, its value, and so on.
     */
    public void registerMBean(Object mbean, String... keys) {
        CamelContext context = Contexts.of(owner);
        mbeans.register(context, mbean, keys);
        OpenEngine open = running;
        if (open != null) {
            mbeans.register(context, new ManagedLocks(context, open.engine()), "locks", open.label());
        }
    }

    /** Empty unless the engine is open. */
    public Optional<EngineState> state() {
        return Optional.ofNullable(running)
                .map(open ->
                        EngineState.of(open.engine().redlock(), open.meters().pending()));
    }

    public Meters meters() {
        OpenEngine open = running;
        return open == null ? new Meters() : open.meters();
    }

    /** Delivers events to Camel's event notifiers in order, on another thread, because a notifier may block. */
    public void publish(CamelEvent event) {
        try {
            Optional.ofNullable(running)
                    .ifPresent(open -> open.engine().events().execute(() -> deliver(event)));
        } catch (RejectedExecutionException closed) {
            LOG.debug("Dropped {}: the engine is closed", event, closed);
        }
    }

    private void deliver(CamelEvent event) {
        try {
            Contexts.of(owner).getManagementStrategy().notify(event);
        } catch (Exception failure) {
            LOG.warn("An event notifier failed on {}", event, failure);
        }
    }

    /** Removes the health check and the MBeans. */
    public synchronized void unregister() {
        mbeans.unregisterAll();
        HealthCheckRegistry registry = HealthCheckRegistry.get(Contexts.of(owner));
        if (registry != null && healthCheck != null) {
            registry.unregister(healthCheck);
        }
        healthCheck = null;
    }

    /** Closes the engine and removes everything that exposes it. */
    public void close() {
        unregister();
        OpenEngine open = running;
        if (open != null) {
            open.engine().close();
            open.meters().close();
            running = null;
        }
    }
}
