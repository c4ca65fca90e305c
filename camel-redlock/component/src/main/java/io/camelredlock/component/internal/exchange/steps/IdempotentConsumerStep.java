// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import io.camelredlock.component.internal.exchange.completion.WorkEnd;
import io.camelredlock.component.internal.exchange.work.OpenWork;
import io.camelredlock.component.internal.exchange.work.SeenHolds;
import java.util.Optional;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.processor.idempotent.IdempotentConsumer;
import org.apache.camel.spi.IdempotentRepository;
import org.jspecify.annotations.Nullable;

/**
 * Shows {@link WorkEnd} the end of the steps of an idempotentConsumer, which Camel does not report. So the key of a
 * failed block can be freed, or used by a retry, before the exchange ends. Thread-safe.
 */
public final class IdempotentConsumerStep extends StepWrapper {

    /**
     * The pass that has just entered an idempotentConsumer on this thread. That step asks its repository before
     * anything else, so the repository finds the pass here.
     */
    private static final ThreadLocal<@Nullable Block> ENTERING = new ThreadLocal<>();

    private final IdempotentConsumer consumer;

    IdempotentConsumerStep(Processor step, IdempotentConsumer consumer) {
        super(step);
        this.consumer = consumer;
    }

    /** Returns the idempotentConsumer that is calling the repository. Empty if other code calls it. */
    public static Optional<Block> takeBlockOf(IdempotentRepository repository) {
        Block block = ENTERING.get();
        ENTERING.remove();
        return Optional.ofNullable(block)
                .filter(entered -> repository.equals(entered.consumer.getIdempotentRepository()));
    }

    @Override
    public boolean process(Exchange exchange, AsyncCallback callback) {
        Block block = new Block(consumer);
        AsyncCallback leaving = done -> {
            try {
                block.leave(exchange);
            } finally {
                callback.done(done);
            }
        };
        ENTERING.set(block);
        try {
            return processor.process(exchange, leaving);
        } finally {
            ENTERING.remove();
        }
    }

    /** One pass through an idempotentConsumer. */
    public static final class Block {

        private final IdempotentConsumer consumer;
        private volatile @Nullable WorkEnd work;

        private Block(IdempotentConsumer consumer) {
            this.consumer = consumer;
        }

        public boolean isRemoveOnFailure() {
            return consumer.isRemoveOnFailure();
        }

        /** Whether both passes go through the same step. */
        public boolean repeats(Block earlier) {
            return consumer.equals(earlier.consumer);
        }

        /** Begins work that is confined to the steps of the idempotentConsumer. */
        public WorkEnd begin(Exchange exchange, WorkEnd.Listener listener) {
            WorkEnd begun = OpenWork.ofBlock(exchange, listener);
            work = begun;
            return begun;
        }

        private void leave(Exchange exchange) {
            WorkEnd begun = work;
            if (begun != null) {
                SeenHolds.abandonIfStillWorking(exchange);
                begun.leaveBlock(exchange, !isRemoveOnFailure());
            }
        }
    }
}
