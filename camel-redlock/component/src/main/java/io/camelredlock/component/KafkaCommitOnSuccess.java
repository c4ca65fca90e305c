// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import org.apache.camel.Exchange;
import org.apache.camel.Ordered;
import org.apache.camel.component.kafka.consumer.CommitManager;
import org.apache.camel.component.kafka.consumer.DefaultKafkaManualCommitFactory;
import org.apache.camel.component.kafka.consumer.KafkaManualCommit;
import org.apache.camel.support.SynchronizationAdapter;

/**
 * Commits each Kafka record when its exchange has succeeded, so that the next leader goes on with the first unfinished one. The
 * route needs no step for that, and may remove its headers. Give the {@code kafka:} consumer these options:
 *
 * <ul>
 *   <li>{@code kafkaManualCommitFactory=#class:io.camelredlock.component.KafkaCommitOnSuccess}
 *   <li>{@code autoCommitEnable=false} and {@code allowManualCommit=true}, without which Camel does not leave the commits to it.
 *   <li>{@code breakOnFirstError=true}, or the next record's commit skips a failed one.
 *   <li>{@code autoOffsetReset=earliest}, because a partition has no committed offset until its first record has succeeded. Kafka
 *       then reads each such partition from its start, so set the offsets of an application that has run before.
 * </ul>
 *
 * <p>Each record costs one round trip to the broker. If that commit fails, Camel logs it, and the record may come again. This
 * class commits no batches, and needs camel-kafka, which camel-redlock does not bring. Thread-safe.
 */
// Only for a subclass of its own factory does Camel also commit at a stop, and before it reads a failed record again.
public final class KafkaCommitOnSuccess extends DefaultKafkaManualCommitFactory {

    @Override
    public KafkaManualCommit newInstance(CamelExchangePayload camel, KafkaRecordPayload record, CommitManager commits) {
        KafkaManualCommit offset = super.newInstance(camel, record, commits);
        camel.exchange.getExchangeExtension().addOnCompletion(new Commit(offset));
        return offset;
    }

    private static final class Commit extends SynchronizationAdapter {

        private final KafkaManualCommit offset;

        Commit(KafkaManualCommit offset) {
            this.offset = offset;
        }

        /** An earlier completion may have failed the exchange, as that of a Kafka transaction does if it cannot commit. */
        @Override
        public void onComplete(Exchange done) {
            if (!done.isFailed()) {
                offset.commit();
            }
        }

        /** Kafka's client refuses another thread unless its own waits for this exchange, which it does not do behind seda:. */
        @Override
        public boolean allowHandover() {
            return false;
        }

        /** A crash in the route's onCompletion block must still repeat the record. */
        @Override
        public int getOrder() {
            return Ordered.LOWEST;
        }
    }
}
