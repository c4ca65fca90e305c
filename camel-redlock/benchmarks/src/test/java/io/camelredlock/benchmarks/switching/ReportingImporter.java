// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.switching;

import io.camelredlock.benchmarks.switching.PollHistory.Act;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import org.apache.camel.Consumer;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.support.DefaultPollingConsumerPollStrategy;

/**
 * The work of an {@link InboxMember}. It prints each poll and import for the {@link PollHistory}, and hangs once its
 * JVM gets any input.
 */
public final class ReportingImporter extends DefaultPollingConsumerPollStrategy implements Processor {

    private static final long WORK_MILLIS = 50;

    /** Camel creates a new consumer for each term of a leader. */
    private volatile int term;

    @Override
    public boolean begin(Consumer consumer, Endpoint endpoint) {
        term = System.identityHashCode(consumer);
        report(Act.POLL, "");
        return true;
    }

    @Override
    public void commit(Consumer consumer, Endpoint endpoint, int polledMessages) {
        report(Act.POLL, "");
    }

    @Override
    public void process(Exchange exchange) throws IOException, InterruptedException {
        if (System.in.available() > 0) {
            report(Act.HANG, "");
            new CountDownLatch(1).await();
        }
        Thread.sleep(WORK_MILLIS);
    }

    void reportImport(Exchange exchange) {
        report(Act.IMPORT, exchange.getMessage().getHeader(Exchange.FILE_NAME, String.class));
    }

    private void report(Act act, String file) {
        System.out.println(act + " " + term + " " + System.nanoTime() + " " + file);
    }
}
