// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.HiddenRouteOptions;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.ConsumerProfile;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.component.internal.support.routes.ConsumerStopOrder;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.component.internal.support.routes.FeatureMarkers;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.camel.Consumer;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;
import org.apache.camel.Suspendable;
import org.apache.camel.spi.ClassResolver;
import org.apache.camel.spi.ShutdownAware;
import org.apache.camel.support.DefaultConsumer;
import org.apache.camel.support.DefaultEndpoint;

/**
 * Finds a clustered consumer whose stop cuts the work of its route.
 *
 * <p>Behind {@code master:} there is no consumer before the first term, and creating one could connect it. So the check
 * guesses its class from that of the endpoint. If it cannot find the class, it assumes what holds for most: that
 * Camel cannot suspend the consumer, and that it is no server.
 */
final class UnsuspendableConsumer {

    private UnsuspendableConsumer() {}

    static List<Risk> of(RouteOutline outline) {
        Route route = outline.route();
        Endpoint source = EndpointInspector.sourceOf(route.getEndpoint());
        if (source.getComponent() instanceof FeatureMarkers.Locks
                || HiddenRouteOptions.defersStop(route)
                || getsItemsAgain(outline)) {
            return List.of();
        }
        Optional<Class<?>> consumer = classOfConsumer(route, source);
        if (consumer.map(UnsuspendableConsumer::finishesWork).orElseGet(() -> ConsumerTable.isSuspendable(source))
                || finishesAfterItsStop(route, consumer)) {
            return List.of();
        }
        return List.of(new Risk(
                FindingId.UNSUSPENDABLE_CONSUMER,
                "has a consumer that Camel " + (consumer.isPresent() ? "cannot" : "may be unable to")
                        + " suspend, so a stop,"
                        + " a pause or a change of leader can lose its running exchanges, and the open groups of any aggregator",
                cureOf(route)));
    }

    /** The default order does not suffice for Debezium, which also interrupts the running step. */
    private static boolean finishesAfterItsStop(Route route, Optional<Class<?>> consumer) {
        Endpoint from = route.getEndpoint();
        return EndpointInspector.isOf(from, "debezium")
                ? ConsumerStopOrder.isFirstByChoice(route)
                : ConsumerStopOrder.isFirst(
                        route,
                        !isNettyClient(from)
                                && consumer.filter(UnsuspendableConsumer::mayBeServer)
                                        .isPresent());
    }

    /** Whether the class has its own answer to that question. DefaultConsumer says no. */
    private static boolean mayBeServer(Class<?> consumer) {
        try {
            return consumer.getMethod("isHostedService").getDeclaringClass() != DefaultConsumer.class;
        } catch (NoSuchMethodException _) {
            return false;
        }
    }

    private static boolean isNettyClient(Endpoint from) {
        return EndpointInspector.isOf(from, "netty")
                && Boolean.TRUE.equals(EndpointInspector.option(from, "clientMode"));
    }

    /**
     * Whether the source delivers an item again if a stop cuts its exchange short. That does not hold for a route with
     * an aggregator, because the source counts an item as done once the aggregator has it.
     */
    private static boolean getsItemsAgain(RouteOutline outline) {
        Endpoint from = outline.route().getEndpoint();
        ConsumerProfile source = ConsumerTable.profileOf(from);
        boolean acknowledgesLate =
                EndpointInspector.isOf(from, "paho", "paho.mqtt5", "azure.servicebus", "google.pubsub")
                        && source.losses().isEmpty();
        return (acknowledgesLate || source.has(Trait.REDELIVERS))
                && outline.root().nested().noneMatch(step -> step.is("aggregate"));
    }

    private static Optional<Class<?>> classOfConsumer(Route route, Endpoint source) {
        Consumer present = RouteNamespaces.isMaster(route) ? null : route.getConsumer();
        if (present != null) {
            return Optional.of(present.getClass());
        }
        ClassResolver classes = route.getCamelContext().getClassResolver();
        return Stream.<Class<?>>iterate(source.getClass(), Objects::nonNull, Class::getSuperclass)
                .takeWhile(type -> !type.getPackageName().equals(DefaultEndpoint.class.getPackageName()))
                .filter(type -> type.getName().endsWith("Endpoint"))
                .<Class<?>>flatMap(type -> Stream.ofNullable(classes.resolveClass(
                        type.getName().replaceFirst("Endpoint$", "Consumer"), type.getClassLoader())))
                .filter(Consumer.class::isAssignableFrom)
                .findFirst();
    }

    private static boolean finishesWork(Class<?> consumer) {
        return Suspendable.class.isAssignableFrom(consumer) || ShutdownAware.class.isAssignableFrom(consumer);
    }

    private static String cureOf(Route route) {
        if (EndpointInspector.isOf(route.getEndpoint(), "debezium") && ConsumerStopOrder.isFirst(route, false)) {
            return "Debezium interrupts its step, so follow its row in the manual's table of sources, and then acknowledge this finding";
        }
        String replaced = RouteNamespaces.isMaster(route) ? "the other cluster service" : "the ClusteredRoutePolicy";
        return (ConsumerStopOrder.canBeFirst(route)
                        ? "Give"
                        : "Replace " + replaced + " by master: on a RedlockClusterService. If this finding stays, give")
                + " the route an io.camelredlock.component.RedlockLeadershipPolicy with stopConsumerFirst=true"
                + caveatOf(route.getEndpoint());
    }

    private static String caveatOf(Endpoint from) {
        String row = ", so follow its row in the manual's table of sources";
        if (EndpointInspector.isOf(from, "vertx.websocket")) {
            return ". A WebSocket client stays connected with that option" + row + " instead";
        }
        if (EndpointInspector.isOf(from, "netty") && !isNettyClient(from)) {
            return ". A Netty server then finishes a request without sending its reply, so its client may repeat it";
        }
        return EndpointInspector.isOf(from, "debezium")
                ? ". Debezium also interrupts its step" + row
                : ". Some sources, such as hazelcast-queue:, still lose an item at each change. So if the manual's table of sources"
                        + " lacks yours, try it with io.camelredlock.testkit.LeaderChangeDrill";
    }
}
