// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.workflow;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.core.Lease;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;

/** Writes one step to the database, with the fencing token of the exchange's lock. */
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
        Lease lease = exchange.getProperty(RedlockConstants.LEASE, Lease.class);
        Entry entry = new Entry(
                exchange.getMessage().getHeader(ORDER, String.class),
                exchange.getMessage().getHeader(RUN, String.class),
                step,
                lease.fencingToken(),
                ProcessHandle.current().pid() + " " + Thread.currentThread().getName());
        pause.run();
        orders.write(entry);
        System.out.println("WROTE " + entry);
    }
}
