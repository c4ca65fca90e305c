// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.RedlockClusterEvent;
import io.camelredlock.component.RedlockClusterEvent.Kind;
import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.internal.admin.monitor.EngineMonitor;
import io.camelredlock.component.internal.admin.monitor.NamespaceReport;
import io.camelredlock.component.internal.cluster.balance.Balancer;
import io.camelredlock.component.internal.cluster.balance.ElectionHandle;
import io.camelredlock.component.internal.cluster.drain.RoutesByNamespace;
import io.camelredlock.component.internal.support.camel.Contexts;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.options.EngineOptions;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.services.Membership;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.spi.CamelEvent;
import org.jspecify.annotations.Nullable;

/**
 * The parts that all namespaces of one cluster service share: the engine, its monitor, and the membership in the
 * cluster. Thread-safe.
 */
public final class LocalMember {

    /** Reaches the hidden constructor of {@link RedlockClusterEvent}. */
    public interface EventFactory {
        CamelEvent create(CamelClusterService source, Kind kind, @Nullable NamespaceReport namespace, String detail);
    }

    private final ServiceSettings service;
    private final Supplier<RedlockConfiguration> options;
    private final EventFactory events;
    private final Consumer<CamelEngine> onOpen;
    private final EngineMonitor monitor;
    private final Runnable onMembersChanged;
    private final MemberWatch memberWatch = new MemberWatch();
    private final RoutesByNamespace routes = new RoutesByNamespace();
    private final RunningListenerCalls listenerCalls = new RunningListenerCalls();

    private volatile @Nullable CamelEngine engine;
    private volatile @Nullable CamelEngine former;
    private volatile @Nullable Balancer balancer;
    private volatile boolean initialized;
    private volatile boolean leaving;
    private volatile String label = "redlock";

    public LocalMember(
            ServiceSettings service,
            Supplier<RedlockConfiguration> options,
            EventFactory events,
            Consumer<CamelEngine> onOpen,
            Runnable onMembersChanged) {
        this.service = service;
        this.options = options;
        this.events = events;
        this.onOpen = onOpen;
        this.monitor = new EngineMonitor(service);
        this.onMembersChanged = onMembersChanged;
    }

    /** Rejects invalid options before any traffic. Camel calls this again at each restart. */
    public void init(Set<String> usedLabels) {
        if (engine == null) {
            EngineOptions.of(options, service);
        }
        if (service.getWeight() != 1 && !service.isBalance()) {
            throw new IllegalArgumentException("weight " + service.getWeight() + " has no effect without balance=true");
        }
        String name = service.getId() == null ? "redlock" : service.getId();
        String free = name;
        for (int number = 2; usedLabels.contains(free); number++) {
            free = name + "-" + number;
        }
        label = free;
        leaving = false;
        initialized = true;
    }

    /** Returns the engine, and opens it first if necessary. */
    public CamelEngine engine() {
        CamelEngine open = engine;
        return open != null ? open : openEngine();
    }

    public Optional<CamelEngine> engineIfOpen() {
        return Optional.ofNullable(engine);
    }

    private synchronized CamelEngine openEngine() {
        if (!initialized) {
            throw new IllegalStateException("RedlockClusterService is not initialized: start it, or its context");
        }
        CamelEngine open = engine;
        if (open == null) {
            // Spring Boot sets the global TLS settings after init, so read the options again.
            open = monitor.open(EngineOptions.of(options, service), label, (kind, nodes) -> publish(kind, null, nodes));
            onOpen.accept(open); // first, so that no election starts before the balancer exists
            engine = open;
        }
        return open;
    }

    public synchronized void close() {
        engineIfOpen().ifPresent(open -> former = open);
        monitor.close();
        engine = null;
        balancer = null;
    }

    /**
     * Returns the engine that this member has closed, for as long as Spring closes the application and its executors
     * still need locks; otherwise empty.
     */
    public Optional<Redlock> whileSpringCloses() {
        return Optional.ofNullable(former).flatMap(CamelEngine::whileSpringCloses);
    }

    public void startBalancing(CamelEngine open, Collection<? extends ElectionHandle> elections) {
        Balancer started = new Balancer(open, Contexts.of(service), service.getWeight(), elections);
        balancer = started;
        monitor.meters().watchShare(started::ownShare);
        started.start();
    }

    /** Empty unless the service balances and its engine is open. */
    public Optional<Balancer> balancer() {
        return Optional.ofNullable(balancer);
    }

    public void joinCluster() {
        memberWatch.start(engine().redlock().membership());
    }

    public void leaveCluster() {
        memberWatch.stop();
    }

    public void beginLeaving() {
        leaving = true;
        leaveCluster();
    }

    /** Whether the context is about to stop. */
    public boolean isLeaving() {
        return leaving;
    }

    public String id() {
        CamelEngine open = engine;
        return open != null
                ? open.memberId()
                : Objects.requireNonNullElse(options.get().getMemberId(), "not started");
    }

    /** The known members; empty while this one is not in the cluster. */
    public Set<String> members() {
        Membership present = memberWatch.membership;
        return present == null ? Set.of() : present.members();
    }

    /**
     * The name in health checks, MBeans and meters: the service's id, with a number if another service has the same.
     */
    public String label() {
        return label;
    }

    long resignWhenFailing() {
        return service.getResignWhenFailing();
    }

    public RoutesByNamespace routes() {
        return routes;
    }

    public RunningListenerCalls listenerCalls() {
        return listenerCalls;
    }

    public EngineMonitor monitor() {
        return monitor;
    }

    void publish(Kind kind, @Nullable NamespaceReport namespace, String detail) {
        balancer().ifPresent(Balancer::wake);
        monitor.publish(events.create(service, kind, namespace, detail));
    }

    /** Registers this member in the cluster and reports the members that join or leave, one at a time. */
    private final class MemberWatch {

        private final Runnable update = this::update;
        private volatile @Nullable Membership membership;
        private Set<String> reported = Set.of();

        synchronized void start(Membership cluster) {
            if (membership == null) {
                membership = cluster;
                reported = Set.of();
                cluster.join();
                cluster.watch(update);
            }
        }

        synchronized void stop() {
            Membership left = membership;
            membership = null;
            if (left != null) {
                left.unwatch(update);
                left.leave();
            }
        }

        private synchronized void update() {
            if (membership == null) {
                return;
            }
            Set<String> before = reported;
            Set<String> now = members();
            reported = now;
            before.stream().filter(id -> !now.contains(id)).forEach(id -> report(Kind.MEMBER_LEFT, id));
            now.stream().filter(id -> !before.contains(id)).forEach(id -> report(Kind.MEMBER_JOINED, id));
        }

        private void report(Kind kind, String member) {
            publish(kind, null, member);
            onMembersChanged.run();
        }
    }
}
