// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.copies;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.spi.UnitOfWork;
import org.apache.camel.support.SynchronizationAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Reports each exchange that one sender puts into a queue without waiting for it. Thread-safe.
 *
 * <p>Camel tells of such a send only by moving the sender's completions to the queued exchange, as {@code seda:} and
 * {@code resequence} do. So this class keeps a completion in the sender's unit of work, and replaces it after each
 * send. Camel iterates over the completions without a lock, so the replacement must wait for the next copy of the
 * exchange, which comes just before the next send. Where several threads run in one unit of work, a
 * {@link CopyUnitOfWork} reports their sends, and the completion stays where it is.
 */
public final class QueueFollower {

    private final Consumer<Exchange> onSend;

    /** The thread that has moved the completion. Null while the sender has one. */
    private final AtomicReference<@Nullable Thread> movedBy = new AtomicReference<>();

    /** A step whose code has let another thread send. More such threads may be iterating until that step ends. */
    private volatile @Nullable StepInProgress contended;

    public QueueFollower(Consumer<Exchange> onSend) {
        this.onSend = onSend;
    }

    public void addTo(Exchange sender) {
        sender.getExchangeExtension().addOnCompletion(new Completion(onSend, movedBy));
    }

    /** Notes the step during which the exchange has been sent. */
    public void noteSend(StepInProgress step) {
        if (step.runsCodeOnOtherThread()) {
            contended = step;
        }
    }

    /**
     * Replaces a completion that has moved, if no other thread can be iterating over the completions. So a send is
     * missed in one case: a step passes copies straight to {@code asyncSend("seda:...")}. Only the first of those
     * becomes a user, and the others run like wire taps.
     *
     * @param isSender whether the sender itself is being copied. Other exchanges count only on the thread of the last
     *     send, where the sends of a routing slip run
     */
    public void beforeCopy(@Nullable UnitOfWork unit, boolean isSender) {
        Thread last = movedBy.get();
        StepInProgress step = contended;
        if (last != null
                && unit != null
                && (isSender || (step == null && last.equals(Thread.currentThread())))
                && (step == null || step.hasStopped())
                && movedBy.compareAndSet(last, null)) {
            contended = null;
            unit.addSynchronization(new Completion(onSend, movedBy));
        }
    }

    /** Moves once, and then rests in the queued exchange, which has a follower of its own. */
    static final class Completion extends SynchronizationAdapter {
        private final Consumer<Exchange> onSend;
        private final AtomicReference<@Nullable Thread> movedBy;
        private volatile boolean hasMoved;

        Completion(Consumer<Exchange> onSend, AtomicReference<@Nullable Thread> movedBy) {
            this.onSend = onSend;
            this.movedBy = movedBy;
        }

        @Override
        public boolean allowHandover() {
            return !hasMoved;
        }

        /** Hears of a send to a queue, while the completion stays where it is. */
        void sent(Exchange queued) {
            onSend.accept(queued);
        }

        @Override
        public void beforeHandover(Exchange queued) {
            hasMoved = true;
            onSend.accept(queued);
            movedBy.set(Thread.currentThread());
        }
    }
}
