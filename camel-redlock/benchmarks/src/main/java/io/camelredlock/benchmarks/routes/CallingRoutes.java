// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicyFactory;
import org.apache.camel.model.ChoiceDefinition;
import org.apache.camel.model.RouteDefinition;

/** An application whose clustered pollers call handlers. Each handler calls two services, and all services call one locking route. */
public final class CallingRoutes extends RouteBuilder {

    /** How the routes call each other. */
    public enum Shape {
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
        /** A locking circle that ends in a queue with {@code discardWhenFull}, so the checks follow the leases of every route. */
        DROPPING_CIRCLE,
        /** A diamond with a ClusteredRoutePolicyFactory in place of {@code master:}. */
        POLICY_DIAMOND,
        /** A circle with that factory. */
        POLICY_CIRCLE
    }

    private final Shape shape;
    private final int size;
    private final String folder;
    private final String lock;

    /** {@code lock} is the URI of each lock step, or of what replaces it in plain Camel. */
    CallingRoutes(Shape shape, int size, String folder, String lock) {
        this.shape = shape;
        this.size = size;
        this.folder = folder;
        this.lock = lock;
    }

    @Override
    public void configure() {
        errorHandler(deadLetterChannel("log:dead"));
        if (hasPolicies()) {
            getContext().addRoutePolicyFactory(ClusteredRoutePolicyFactory.forNamespace("all"));
        }
        from("direct:store")
                .to(lock)
                .to(shape == Shape.DROPPING_CIRCLE ? "seda:stored?discardWhenFull=true" : "log:stored");
        if (shape == Shape.TEMPLATE) {
            addTenants();
            return;
        }
        int pollers = shape == Shape.SHARED ? size * 7 / 10 : size / 10;
        int services = (size - pollers) / 3;
        int handlers = size - pollers - services;
        for (int i = 0; i < pollers; i++) {
            from(poller("group" + i % 10, "inbox" + i))
                    .log("polled")
                    .to(shape == Shape.SHARED ? "direct:handler" + i % handlers : "direct:dispatcher");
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
                .to("direct:store");
        for (int i = 0; i < size; i++) {
            templatedRoute("tenant").routeId("tenant" + i).parameter("name", "tenant" + i);
        }
    }

    private void addHandler(int number, int services) {
        RouteDefinition handler = from("direct:handler" + number);
        boolean locks = shape == Shape.LOCKING_CIRCLE || shape == Shape.DROPPING_CIRCLE;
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
        String files = "file:" + folder + "/" + inbox + "?autoCreate=false&delay=3600000";
        return hasPolicies() ? files : "master:" + namespace + ":" + files;
    }
}
