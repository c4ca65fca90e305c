// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.copies;

import io.camelredlock.component.internal.support.camel.ContextPlugins;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangeExtension;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.spi.UnitOfWork;
import org.apache.camel.support.SimpleEventNotifierSupport;

/**
 * Lets a {@link QueueFollower} hear the sends of a part in a shared unit of work, so that its lock lasts for the queued
 * exchange.
 *
 * <p>On Camel 4.24 such a send moves only the completions that the part itself has added, and does not call the unit of
 * work if there are none. So the parts run in a {@link CopyUnitOfWork}, which tells the followers of each call, and add
 * a completion that this stand-in ignores.
 */
public final class SharedSends {

    /** Whether this release of Camel keeps the completions of each part apart. */
    public static final boolean ARE_HIDDEN = Stream.of(ExchangeExtension.class.getMethods())
            .anyMatch(method -> method.getName().equals("setSharedUnitOfWork"));

    private SharedSends() {}

    /** Prepares each later send in the context too, because one step can make several, and a recipient is no step. */
    public static void expectIn(CamelContext context) {
        ContextPlugins.once(context, Sends.class, Sends::new, context.getManagementStrategy()::addEventNotifier);
    }

    /** Makes Camel report the next send of the exchange, if that is such a part. */
    public static void expect(Exchange part) {
        if (ARE_HIDDEN && hasStandIn(part)) {
            part.getExchangeExtension().addOnCompletion(CopyUnitOfWork.IGNORED);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    public static boolean hasStandIn(Exchange exchange) {
        UnitOfWork unit = exchange.getUnitOfWork();
        return unit != null && CopyUnitOfWork.behind(unit) != unit;
    }

    private static final class Sends extends SimpleEventNotifierSupport {

        Sends() {
            setupIgnore(true);
            setIgnoreExchangeEvents(false);
            setIgnoreExchangeSendingEvents(false);
        }

        @Override
        public void notify(CamelEvent event) {
            if (event instanceof CamelEvent.ExchangeSendingEvent sending) {
                expect(sending.getExchange());
            }
        }
    }
}
