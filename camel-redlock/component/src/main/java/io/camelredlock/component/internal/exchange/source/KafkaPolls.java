// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.support.SynchronizationAdapter;

/**
 * Dates a Kafka record by its poll, because {@code max.poll.interval.ms} also runs during the earlier records of that
 * poll. One thread runs those in turn, up to the last or a failed one. Camel marks the last record only without
 * auto-commit or with manual commits, so any other record counts from its own start. Thread-safe.
 */
final class KafkaPolls {

    private static final ThreadLocal<Poll> OF_THREAD = new ThreadLocal<>();

    private KafkaPolls() {}

    /** Returns the start of a record's poll, and {@code own} for any other item. Call it on the consumer's thread. */
    static TimeoutStart startOf(Exchange item, TimeoutStart own) {
        Endpoint from = item.getFromEndpoint();
        if (from == null
                || !EndpointInspector.isOf(from, "kafka")
                || !(item.getMessage().getHeader("CamelKafkaLastPollRecord") instanceof Boolean isLast)) {
            return own;
        }
        Poll earlier = OF_THREAD.get();
        Poll poll = earlier == null || earlier.hasFailed ? new Poll(own) : earlier;
        if (isLast) {
            OF_THREAD.remove();
        } else {
            OF_THREAD.set(poll);
            item.getExchangeExtension().addOnCompletion(poll);
        }
        return poll.start;
    }

    /** A poll with further records. After a failed one, the consumer drops them and polls again. */
    private static final class Poll extends SynchronizationAdapter {

        final TimeoutStart start;
        volatile boolean hasFailed;

        Poll(TimeoutStart start) {
            this.start = start;
        }

        @Override
        public void onFailure(Exchange failed) {
            hasFailed = true;
        }

        @Override
        public boolean allowHandover() {
            return false;
        }
    }
}
