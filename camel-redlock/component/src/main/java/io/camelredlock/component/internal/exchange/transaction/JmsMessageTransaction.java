// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.transaction;

import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * Lets the exchange of a transacted JMS consumer stand in for its transaction, which Spring by default does not report.
 * Other exchanges on that thread, such as the parts of a split, end earlier. Their keys and ticks wait for this one,
 * because its failure undoes what they have sent in the consumer's session. Thread-safe.
 */
public final class JmsMessageTransaction extends OrderedCompletion {

    private static final ThreadLocal<@Nullable JmsMessageTransaction> OF_THREAD = new ThreadLocal<>();

    private final WatchedTransaction transaction = new WatchedTransaction();
    private final String exchangeId;

    private JmsMessageTransaction(String exchangeId) {
        super(PARTS_END);
        this.exchangeId = exchangeId;
    }

    /** Records that the consumer's transacted exchange runs on this thread. Further calls do nothing. */
    public static void begin(Exchange exchange) {
        JmsMessageTransaction ofThread = open();
        if (SpringTransactions.isOpen() && (ofThread == null || !ofThread.belongsTo(exchange))) {
            JmsMessageTransaction begun = new JmsMessageTransaction(exchange.getExchangeId());
            OF_THREAD.set(begun);
            exchange.getExchangeExtension().addOnCompletion(begun);
        }
    }

    /**
     * Returns the JMS transaction around the exchange. Null outside one, and for the exchange of the consumer itself,
     * whose work waits for that exchange anyway.
     */
    public static @Nullable WatchedTransaction around(Exchange exchange) {
        JmsMessageTransaction ofThread = open();
        return ofThread == null || ofThread.belongsTo(exchange) || !SpringTransactions.isOpen()
                ? null
                : ofThread.transaction;
    }

    /**
     * Returns the transaction of this thread unless it has ended. An ended one may still be stored here, if its
     * exchange ended on another thread.
     */
    private static @Nullable JmsMessageTransaction open() {
        JmsMessageTransaction ofThread = OF_THREAD.get();
        return ofThread == null || ofThread.transaction.hasEnded() ? null : ofThread;
    }

    private boolean belongsTo(Exchange exchange) {
        return exchangeId.equals(exchange.getExchangeId());
    }

    /**
     * Ends the transaction as the consumer will. A failure that the route has handled is no rollback, because the
     * consumer commits after it.
     */
    @Override
    public void onDone(Exchange exchange) {
        if (equals(OF_THREAD.get())) {
            OF_THREAD.remove();
        }
        boolean rollsBack = exchange.isFailed() || exchange.isRollbackOnly();
        transaction.end(rollsBack ? WatchedTransaction.Result.ROLLED_BACK : WatchedTransaction.Result.PASSED);
    }

    @Override
    public boolean allowHandover() {
        return false;
    }
}
