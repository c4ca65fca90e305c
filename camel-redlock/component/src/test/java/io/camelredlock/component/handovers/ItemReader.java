// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import io.camelredlock.component.handovers.Partner.Act;
import org.apache.camel.Exchange;
import org.apache.camel.support.SynchronizationAdapter;

/**
 * Reads one item at a time for a member, and lets a completion of its exchange acknowledge it. A failed item is read
 * again.
 */
final class ItemReader {

    private final Partner partner;
    private final String member;
    private volatile boolean inProgress;

    ItemReader(Partner partner, String member) {
        this.partner = partner;
        this.member = member;
    }

    /** Returns whether there was an item. */
    boolean readInto(Exchange exchange) {
        if (inProgress || !partner.has(partner.position())) {
            return false;
        }
        inProgress = true;
        int item = partner.position();
        partner.perform(member, Act.READ, item);
        exchange.getMessage().setBody(String.valueOf(item));
        exchange.getExchangeExtension().addOnCompletion(new SynchronizationAdapter() {
            @Override
            public void onDone(Exchange done) {
                if (!done.isFailed()) {
                    partner.acknowledge(member, item);
                }
                inProgress = false;
            }
        });
        return true;
    }
}
