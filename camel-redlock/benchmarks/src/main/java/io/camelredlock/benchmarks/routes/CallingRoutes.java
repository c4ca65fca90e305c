// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicyFactory;
import org.apache.camel.model.ChoiceDefinition;
import org.apache.camel.model.RouteDefinition;

/**
 * An application with clustered pollers, each of which reads a folder of its own. In most shapes they call handlers.
 * Each handler calls two services, and all services call one locking route.
 */
public final class CallingRoutes extends RouteBuilder {

    /** How the routes call each other. */
    public enum Shape {
        /** All routes are pollers, which call nothing and take no lock. */
        SEPARATE,
        /** Seven routes of ten are pollers, and each calls one handler. */
        SHARED,
        /** All pollers come from one template, and call the locking route themselves. */
        TEMPLATE,
        /** One route of ten is a poller, and each reaches all handlers through one dispatcher. */
        DIAMOND,
        /** A diamond whose handlers may call the dispatcher again. */
        CIRCLE,
        /** A circle in which each handler takes a lock too. */
        LOCKING_CIRCLE,
        /** A diamond with a ClusteredRoutePolicyFactory in place of {@code master:}. */
        POLICY_DIAMOND,
        /** A circle with that factory. */
        POLICY_CIRCLE;

        /** How many of so many routes are pollers. They read the folders {@code inbox0}, {@code inbox1} and so on. */
        public int pollersAmong(int routes) {
            return switch (this) {
                case SEPARATE, TEMPLATE -> routes;
                case SHARED -> routes * 7 / 10;
                default -> routes / 10;
            };
        }
    }

    private final Shape shape;
    private final int size;
    private final String folder;
    private final String lock;
    private final Set<String> passed = ConcurrentHashMap.newKeySet();
    private final CountDownLatch missing;

    /** {@code lock} is the URI of each lock step, or of what replaces it in plain Camel. */
    CallingRoutes(Shape shape, int size, String folder, String lock) {
        this.shape = shape;
        this.size = size;
        this.folder = folder;
        this.lock = lock;
        this.missing = new CountDownLatch(shape.pollersAmong(size));
    }

    /** Waits until a message has passed all steps of each poller. */
    void awaitPollers() throws InterruptedException {
        if (!missing.await(5, TimeUnit.MINUTES)) {
            throw new IllegalStateException(missing.getCount() + " pollers have passed no message");
        }
    }

    private void count(Exchange exchange) {
        if (passed.add(exchange.getFromRouteId())) {
            missing.countDown();
        }
    }

    @Override
    public void configure() {
        errorHandler(deadLetterChannel("log:dead"));
        if (shape == Shape.SEPARATE) {
            for (int i = 0; i < size; i++) {
                from(poller("group" + i % 10, "inbox" + i)).log("polled").process(this::count);
            }
        } else {
            addCallingRoutes();
        }
    }

    private void addCallingRoutes() {
        if (hasPolicies()) {
            getContext().addRoutePolicyFactory(ClusteredRoutePolicyFactory.forNamespace("all"));
        }
        from("direct:store").to(lock).to("log:stored");
        if (shape == Shape.TEMPLATE) {
            addTenants();
            return;
        }
        int pollers = shape.pollersAmong(size);
        int services = (size - pollers) / 3;
        int handlers = size - pollers - services;
        for (int i = 0; i < pollers; i++) {
            from(poller("group" + i % 10, "inbox" + i))
                    .log("polled")
                    .to(shape == Shape.SHARED ? "direct:handler" + i % handlers : "direct:dispatcher")
                    .process(this::count);
        }
        if (shape != Shape.SHARED) {
            ChoiceDefinition dispatcher = from("direct:dispatcher").choice();
            for (int i = 0; i < handlers; i++) {
                dispatcher.when(header("type").isEqualTo(i)).to("direct:handler" + i);
            }
        }
        for (int i = 0; i < handlers; i++) {
            addHandler(i, services);
        }
        for (int i = 0; i < services; i++) {
            from("direct:service" + i).log("served").to("direct:store");
        }
    }

    private void addTenants() {
        routeTemplate("tenant")
                .templateParameter("name")
                .from(poller("{{name}}", "{{name}}"))
                .log("polled")
                .to("direct:store")
                .process(this::count);
        for (int i = 0; i < size; i++) {
            templatedRoute("tenant").routeId("tenant" + i).parameter("name", "inbox" + i);
        }
    }

    private void addHandler(int number, int services) {
        RouteDefinition handler = from("direct:handler" + number);
        boolean locks = shape == Shape.LOCKING_CIRCLE;
        if (locks) {
            handler.to(lock);
        }
        handler.setHeader("type", constant(number + 1))
                .to("direct:service" + number % services)
                .to("direct:service" + (number * 7 + 1) % services);
        if (locks || shape == Shape.CIRCLE || shape == Shape.POLICY_CIRCLE) {
            handler.filter(header("again")).to("direct:dispatcher");
        }
    }

    private boolean hasPolicies() {
        return shape == Shape.POLICY_DIAMOND || shape == Shape.POLICY_CIRCLE;
    }

    private String poller(String namespace, String inbox) {
        String files =
                "file:" + folder + "/" + inbox + "?autoCreate=false&delay=3600000&preMove=busy"; // gets a finding
        return hasPolicies() ? files : "master:" + namespace + ":" + files;
    }
}
