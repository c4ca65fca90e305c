// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import java.util.ArrayList;
import java.util.List;
import org.apache.camel.builder.RouteBuilder;

/** One cell of the matrix. The feature is inside the shape, or around it. */
record ShapeCase(Feature feature, Shape shape, boolean inside, Ending ending) {

    /** How the first attempt at the work ends. */
    enum Ending {
        SUCCESS,
        EXCEPTION,
        ERROR,
        ROLLBACK,
        LOST_LEASE
    }

    /** Patterns of the cases that do not hold yet. The manual lists them, and they alone may fail. */
    static final List<String> OPEN = List.of();

    static List<ShapeCase> all() {
        List<ShapeCase> all = new ArrayList<>();
        for (Feature feature : Feature.values()) {
            for (Shape shape : Shape.values()) {
                for (Ending ending : Ending.values()) {
                    all.add(new ShapeCase(feature, shape, true, ending));
                    if (!shape.escapes(feature)) {
                        all.add(new ShapeCase(feature, shape, false, ending));
                    }
                }
            }
        }
        return all;
    }

    boolean isOpen() {
        return OPEN.stream().anyMatch(name()::matches);
    }

    /** The cases of all endings share their routes. */
    String routes() {
        return feature + (inside ? "-inside-" : "-around-") + shape;
    }

    String name() {
        return routes() + "-" + ending;
    }

    /** Only the shape handles errors, so that it sees those of the routes that it calls. */
    void addRoutes(RouteBuilder r) {
        String entry = "direct:" + routes();
        String middle = entry + "-middle";
        String work = entry + "-work";
        shape.link.add(r, r.from(inside ? entry : middle), inside ? middle : work);
        feature.link.add(r, r.from(inside ? middle : entry).errorHandler(r.noErrorHandler()), inside ? work : middle);
        r.from(work).errorHandler(r.noErrorHandler()).to("direct:work");
    }
}
