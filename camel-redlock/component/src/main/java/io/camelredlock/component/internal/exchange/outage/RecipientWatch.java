// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import io.camelredlock.component.internal.exchange.source.ItemShare;
import io.camelredlock.component.internal.exchange.source.LockFailures;
import io.camelredlock.component.internal.exchange.source.SourceRoute;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.processor.RecipientList;
import org.apache.camel.support.SynchronizationAdapter;

/**
 * Tells {@link GiveBack} that one recipient of a recipientList has met one of {@link LockFailures}. A bean among the
 * recipients has no step of its own, so a strategy or a dead letter channel could hide its failure from all steps.
 */
public final class RecipientWatch extends SynchronizationAdapter {

    private final SourceRoute source;
    private final ItemShare whole;

    private RecipientWatch(SourceRoute source, ItemShare whole) {
        this.source = source;
        this.whole = whole;
    }

    /** Gives each recipient a watch. With a shared unit of work, Camel itself passes the failure to the whole. */
    public static void addTo(RecipientList list, CamelContext context) {
        SourceRoutes routes = SourceRoutes.of(context);
        Processor ofUser = list.getOnPrepare();
        list.setOnPrepare(part -> {
            SourceRoute source = list.isShareUnitOfWork() ? null : routes.find(part);
            ItemShare whole = source != null && source.givesBack() ? source.origins.carriedShare(part) : null;
            if (source != null && whole != null) {
                part.getExchangeExtension().addOnCompletion(new RecipientWatch(source, whole));
            }
            if (ofUser != null) {
                ofUser.process(part);
            }
        });
    }

    @Override
    public void onDone(Exchange part) {
        Exception thrown = LockFailures.in(part.getException());
        Exception ours =
                thrown != null ? thrown : GiveBack.takenByCatchAll(part, whole.of(part.getExchangeId()), source);
        if (ours != null) {
            whole.failureOfRecipient = ours;
        }
    }

    @Override
    public boolean allowHandover() {
        return false;
    }
}
