// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.entries;

import io.camelredlock.component.internal.camel.CamelVersionCheck;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.impl.engine.DefaultUnitOfWork;
import org.apache.camel.spi.UnitOfWorkFactory;

/**
 * A unit of work whose stack of routes is thread-safe, as Camel's own is in 4.14.2 and from 4.16 on (CAMEL-22533).
 * Without that, parallel parts with shareUnitOfWork can corrupt the stack, and their exchange then never completes.
 * That also happens without a lock, and {@code versions.md} warns users of it.
 */
final class SynchronizedUnitOfWork extends DefaultUnitOfWork {

    private SynchronizedUnitOfWork(Exchange exchange) {
        super(exchange);
    }

    static void useIfCamelNeedsIt(CamelContext context) {
        if (CamelVersionCheck.isBefore(context.getVersion(), "4.16")) {
            context.getCamelContextExtension().addContextPlugin(UnitOfWorkFactory.class, SynchronizedUnitOfWork::new);
        }
    }

    @Override
    public synchronized void pushRoute(Route route) {
        super.pushRoute(route);
    }

    @Override
    public synchronized Route popRoute() {
        return super.popRoute();
    }

    @Override
    public synchronized Route getRoute() {
        return super.getRoute();
    }
}
