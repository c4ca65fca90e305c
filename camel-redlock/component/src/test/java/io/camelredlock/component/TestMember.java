// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import static org.awaitility.Awaitility.await;

import io.camelredlock.testkit.RedisNodes;
import java.lang.reflect.Field;
import java.time.Duration;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.cluster.CamelClusterMember;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.component.master.MasterConsumer;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.service.ServiceHelper;

/** A Camel context with a cluster service. */
final class TestMember implements AutoCloseable {

    static final Duration TTL = Duration.ofSeconds(3);
    /** Allows for a takeover wait of one ttl on a busy machine. */
    static final Duration SOON = Duration.ofSeconds(10);

    final DefaultCamelContext context = new DefaultCamelContext();
    final RedlockClusterService service = new RedlockClusterService();

    private TestMember(String nodes, String name) {
        context.getCamelContextExtension().setName(name);
        context.disableJMX();
        context.getShutdownStrategy().setTimeout(20);
        service.setNodes(nodes);
        service.setMemberId(name);
        service.setTtl(TTL.toMillis());
        service.setDriftFactor(LockContext.DRIFT_FACTOR);
        service.setNodeTimeout(500L); // the default is too short for a busy machine
    }

    /** Creates a member without starting it. */
    static TestMember of(RedisNodes nodes, String name) {
        return of(nodes.addresses(), name);
    }

    static TestMember of(String nodes, String name) {
        return new TestMember(nodes, name);
    }

    static TestMember started(RedisNodes nodes, String name) throws Exception {
        return of(nodes, name).start();
    }

    TestMember route(RouteBuilder routes) throws Exception {
        context.addRoutes(routes);
        return this;
    }

    TestMember start() throws Exception {
        addService();
        context.start();
        return this;
    }

    TestMember addService() throws Exception {
        if (context.hasService(RedlockClusterService.class) == null) {
            context.addService(service);
        }
        return this;
    }

    RedlockClusterView view(String namespace) throws Exception {
        return (RedlockClusterView) service.getView(namespace);
    }

    /** Returns an existing view without joining its election. */
    RedlockClusterView peek(String namespace) {
        return (RedlockClusterView)
                service.views().peek(namespace).orElseThrow().view();
    }

    /** Waits until this member leads, and returns its view. */
    RedlockClusterView leading(String namespace) throws Exception {
        RedlockClusterView view = view(namespace);
        awaitLeader(view);
        return view;
    }

    /** Allows for the takeover wait that restarted or slow nodes cause. */
    static void awaitLeader(CamelClusterView view) {
        await().atMost(TTL.plus(SOON)).until(() -> view.getLocalMember().isLeader());
    }

    static String leaderOf(CamelClusterView view) {
        return view.getLeader().map(CamelClusterMember::getId).orElse("nobody");
    }

    /** Whether the consumer that camel-master has created for the route is running. */
    boolean consumes(String routeId) throws ReflectiveOperationException {
        Field delegate = MasterConsumer.class.getDeclaredField("delegatedConsumer");
        delegate.setAccessible(true);
        return ServiceHelper.isStarted(delegate.get(context.getRoute(routeId).getConsumer()));
    }

    String id() {
        return service.views().member().id();
    }

    @Override
    public void close() {
        context.stop();
    }
}
