// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import java.util.List;
import org.apache.camel.model.Model;
import org.apache.camel.model.ModelLifecycleStrategy;

/** Tells a listener of all route definitions. Camel alone tells it only of those that come later. */
public final class RouteDefinitions {

    private RouteDefinitions() {}

    public static void follow(Model model, ModelLifecycleStrategy listener) {
        model.addModelLifecycleStrategy(listener);
        List.copyOf(model.getRouteDefinitions()).forEach(listener::onAddRouteDefinition);
    }
}
