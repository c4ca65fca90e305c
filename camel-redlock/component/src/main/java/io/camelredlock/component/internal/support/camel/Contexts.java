// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import java.util.Objects;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.model.Model;
import org.apache.camel.spi.HasCamelContext;
import org.jspecify.annotations.Nullable;

/** Reads a Camel context and its parts, where Camel's own getters may return null. */
public final class Contexts {

    private Contexts() {}

    /** Returns the context of a service or component. Camel sets that before it initializes the owner. */
    public static CamelContext of(HasCamelContext owner) {
        return Objects.requireNonNull(owner.getCamelContext(), "Add this to a CamelContext before you use it");
    }

    public static Model modelOf(CamelContext context) {
        return Objects.requireNonNull(context.getCamelContextExtension().getContextPlugin(Model.class));
    }

    /** Returns the route whose consumer created the exchange, if there is one. */
    public static @Nullable Route fromRouteOf(Exchange exchange) {
        String id = exchange.getFromRouteId();
        return id == null ? null : exchange.getContext().getRoute(id);
    }
}
