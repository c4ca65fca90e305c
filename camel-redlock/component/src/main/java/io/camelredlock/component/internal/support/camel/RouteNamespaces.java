// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.component.master.MasterConsumer;
import org.apache.camel.component.master.MasterEndpoint;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.spi.RoutePolicy;
import org.apache.camel.spi.SupervisingRouteController;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the namespaces of a route, so that a drain, a leader's watch or a finding knows which leadership the route
 * depends on. A route has the namespace of its {@code master:} endpoint, ClusteredRoutePolicy or
 * {@link NamespacePolicy}. camel-master and camel-cluster may be absent, so nested classes name their types.
 */
public final class RouteNamespaces {

    private static final Logger LOG = LoggerFactory.getLogger(RouteNamespaces.class);
    private static final boolean HAS_MASTER = OptionalLibraries.has("org.apache.camel.component.master.MasterConsumer");
    private static final boolean HAS_CLUSTER =
            OptionalLibraries.has("org.apache.camel.impl.cluster.ClusteredRoutePolicy");
    private static final Set<String> UNKNOWN_LISTENERS = ConcurrentHashMap.newKeySet();

    private RouteNamespaces() {}

    /** Whether Camel stops the route's consumer when the leadership ends. */
    public static boolean stopsWithLeadership(Route route) {
        return isMaster(route) || route.getRoutePolicyList().stream().anyMatch(RouteNamespaces::isClusteredPolicy);
    }

    /** Whether it is a ClusteredRoutePolicy that stops the route's consumer, and not {@code master:}. */
    public static boolean stopsByPolicy(Route route) {
        return !isMaster(route) && stopsWithLeadership(route);
    }

    /** Whether the routes have a namespace in common. */
    public static boolean shareOne(Route one, Route other) {
        return namespacesOf(one).anyMatch(namespacesOf(other).toList()::contains);
    }

    /** Whether the route begins with {@code master:}, under whatever name the application has registered it. */
    public static boolean isMaster(Route route) {
        return isMaster(route.getEndpoint());
    }

    public static boolean isMaster(Endpoint endpoint) {
        return HAS_MASTER && Master.isEndpoint(endpoint);
    }

    /**
     * Whether only ClusteredRoutePolicies keep the route from working, and none of them takes this member for the
     * leader.
     */
    public static boolean standsByUnderPolicy(Route route) {
        return stopsByPolicy(route) && route.getRoutePolicyList().stream().noneMatch(Clustered::leads);
    }

    public static Stream<String> namespacesOf(Route route) {
        Stream<String> ofMaster = isMaster(route) ? Stream.of(Master.namespaceOf(route.getEndpoint())) : Stream.empty();
        return Stream.concat(ofMaster, route.getRoutePolicyList().stream().flatMap(RouteNamespaces::namespacesOf));
    }

    private static Stream<String> namespacesOf(RoutePolicy policy) {
        if (policy instanceof NamespacePolicy ours) {
            return Stream.ofNullable(ours.getNamespace());
        }
        return isClusteredPolicy(policy)
                ? Stream.ofNullable((String) PrivateFields.read(policy, "namespace", String.class))
                : Stream.empty();
    }

    /** Whether the listener belongs to a ClusteredRoutePolicy. */
    public static boolean isPolicyListener(Object listener) {
        return HAS_CLUSTER && Clustered.isListener(listener);
    }

    /**
     * Whether the listener's ClusteredRoutePolicy has yet to start or stop its routes. Since Camel 4.23 it does that on
     * a thread of its own, after its listener has returned.
     */
    public static boolean isPolicyBusy(Object listener) {
        return threadOfPolicy(listener)
                .filter(thread -> !thread.getQueue().isEmpty() || thread.getActiveCount() > 0)
                .isPresent();
    }

    /** Returns the thread of the listener's ClusteredRoutePolicy, if that has one. */
    public static Optional<ThreadPoolExecutor> threadOfPolicy(Object listener) {
        return isPolicyListener(listener) ? Clustered.threadOf(listener) : Optional.empty();
    }

    /** Whether the listener's ClusteredRoutePolicy takes this member for the leader, and so is not stopping routes. */
    public static boolean isPolicyLeading(Object listener) {
        return isPolicyListener(listener)
                && Clustered.policyOf(listener).filter(Clustered::leads).isPresent();
    }

    public static boolean hasMaster() {
        return HAS_MASTER;
    }

    /** Whether the route begins with a {@code master:} endpoint that belongs to another cluster service. */
    public static boolean isMasterOfAnother(Route route, CamelClusterService service) {
        return isMaster(route) && !service.equals(Master.serviceOf(route.getEndpoint()));
    }

    /**
     * Refuses what no drain could wait for: camel-master's own consumer, and a ClusteredRoutePolicy whose fields we
     * cannot read. Warns of any other listener from Camel, because Camel has then moved a class, or runs routes for
     * which no drain waits.
     */
    public static void check(Object listener, String namespace) {
        if (HAS_MASTER && Master.isListener(listener)) {
            throw new IllegalStateException("A master: route of namespace '" + namespace + "' has camel-master's own"
                    + " consumer, which cannot finish its work before a change of leader. Add the"
                    + " RedlockClusterService to the context before the routes, do not wrap it, and give from() a URI");
        }
        if (isPolicyListener(listener)) {
            Clustered.requireFields(listener);
        }
        String type = listener.getClass().getName();
        if (type.startsWith("org.apache.camel.") && !isPolicyListener(listener) && UNKNOWN_LISTENERS.add(type)) {
            LOG.warn(
                    "camel-redlock does not know Camel's listener {}, so it may release a leadership while the routes"
                            + " of that listener still work. Use a supported Camel release, in the class loader of camel-redlock",
                    type);
        }
    }

    private static boolean isClusteredPolicy(RoutePolicy policy) {
        return HAS_CLUSTER && Clustered.isPolicy(policy);
    }

    /**
     * Whether Camel starts the route without being asked; true if that is unknown. A supervising controller and a
     * ClusteredRoutePolicy turn autoStartup off on the routes that they start themselves.
     */
    public static boolean startsByItself(Route route) {
        boolean managed = route.getCamelContext().getRouteController() instanceof SupervisingRouteController
                || route.getRoutePolicyList().stream().anyMatch(RouteNamespaces::isClusteredPolicy);
        return managed ? HiddenRouteOptions.of(route).autoStartup() : !Boolean.FALSE.equals(route.isAutoStartup());
    }

    /** A separate class, so that it is loaded only if camel-cluster is present. */
    private static final class Clustered {

        private static final boolean HAS_THREAD =
                PrivateFields.declares(ClusteredRoutePolicy.class, "leadershipExecutor", Executor.class);

        static void requireFields(Object listener) {
            String user = "the routes of a ClusteredRoutePolicy";
            PrivateFields.require(user, ClusteredRoutePolicy.class, "namespace");
            PrivateFields.require(user, listener.getClass(), "this$0");
            if (policyOf(listener).orElse(null) instanceof ClusteredRoutePolicy policy
                    && CamelVersionCheck.isBefore(
                            "4.22", String.valueOf(Contexts.of(policy).getVersion()))) {
                PrivateFields.require(user, ClusteredRoutePolicy.class, "leadershipExecutor");
            }
        }

        static Optional<ThreadPoolExecutor> threadOf(Object listener) {
            return (HAS_THREAD ? policyOf(listener) : Optional.empty())
                    .map(policy -> PrivateFields.read(policy, "leadershipExecutor", Executor.class))
                    .filter(ThreadPoolExecutor.class::isInstance)
                    .map(ThreadPoolExecutor.class::cast);
        }

        static Optional<Object> policyOf(Object listener) {
            return Optional.ofNullable(PrivateFields.read(listener, "this$0", Object.class));
        }

        static boolean isPolicy(Object policy) {
            return policy instanceof ClusteredRoutePolicy;
        }

        static boolean leads(Object policy) {
            return policy instanceof ClusteredRoutePolicy clustered && clustered.isLeader();
        }

        static boolean isListener(Object listener) {
            return listener.getClass().getNestHost() == ClusteredRoutePolicy.class;
        }
    }

    /** A separate class, so that it is loaded only if camel-master is present. */
    private static final class Master {

        static boolean isEndpoint(Endpoint endpoint) {
            return EndpointInspector.withoutInterceptors(endpoint) instanceof MasterEndpoint;
        }

        static boolean isListener(Object listener) {
            return listener.getClass().getNestHost() == MasterConsumer.class;
        }

        static CamelClusterService serviceOf(Endpoint endpoint) {
            return ((MasterEndpoint) EndpointInspector.withoutInterceptors(endpoint))
                    .getComponent()
                    .getService();
        }

        static String namespaceOf(Endpoint endpoint) {
            return ((MasterEndpoint) EndpointInspector.withoutInterceptors(endpoint)).getNamespace();
        }
    }
}
