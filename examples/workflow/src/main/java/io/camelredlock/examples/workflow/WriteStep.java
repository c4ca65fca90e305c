// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.workflow;

import io.camelredlock.component.RedlockConstants;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.support.ExchangeHelper;

/**
 * Writes one step to the database, with the fencing token of the exchange's lock. Unless that lock was adopted, it
 * first asks the database whether the step is still due.
 */
final class WriteStep implements Processor {

    static final String ORDER = "order";
    static final String RUN = "run";

    private final String step;
    private final OrderTable orders;
    private final Runnable pause;

    /** {@code pause} runs between the last check of the lock and the write. */
    WriteStep(String step, OrderTable orders, Runnable pause) {
        this.step = step;
        this.orders = orders;
        this.pause = pause;
    }

    @Override
    public void process(Exchange exchange) throws Exception {
        Entry entry = new Entry(
                ExchangeHelper.getMandatoryHeader(exchange, ORDER, String.class),
                ExchangeHelper.getMandatoryHeader(exchange, RUN, String.class),
                step,
                ExchangeHelper.getMandatoryHeader(exchange, RedlockConstants.FENCING_TOKEN, Long.class),
                ProcessHandle.current().pid() + " " + Thread.currentThread().getName());
        boolean isAdopted =
                Boolean.TRUE.equals(exchange.getMessage().getHeader(RedlockConstants.ADOPTED, Boolean.class));
        Progress progress = isAdopted ? Progress.DUE : Progress.of(entry, orders.history());
        if (progress != Progress.DUE) {
            System.out.println("SKIPPED " + entry + ": " + progress);
            exchange.setRouteStop(progress == Progress.OBSOLETE);
            return;
        }
        pause.run();
        orders.write(entry);
        System.out.println("WROTE " + entry);
    }
}
