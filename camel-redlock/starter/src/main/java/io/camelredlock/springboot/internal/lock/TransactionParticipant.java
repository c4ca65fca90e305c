// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Checks a lease before the commit of this thread's transaction, and reports the end of that transaction. The JVM loads
 * this class only if the application has spring-tx, so callers leave even its registration to it.
 */
final class TransactionParticipant implements TransactionSynchronization {

    private final int order;
    private final @Nullable Runnable check;
    private final Consumer<Boolean> atEnd;
    private volatile boolean hasEnded;

    /**
     * @param check rolls the transaction back by throwing
     * @param atEnd learns whether the transaction has committed
     */
    TransactionParticipant(int order, @Nullable Runnable check, Consumer<Boolean> atEnd) {
        this.order = order;
        this.check = check;
        this.atEnd = atEnd;
    }

    void register() {
        TransactionSynchronizationManager.registerSynchronization(this);
    }

    @Override
    public int getOrder() {
        return order;
    }

    /**
     * JPA sends its writes after Spring's callbacks, so Hibernate checks once more. A flush here would overtake those
     * callbacks.
     */
    @Override
    public void beforeCommit(boolean readOnly) {
        Runnable ofLease = check;
        if (ofLease != null) {
            ofLease.run();
            ThreadDatabaseResources.afterFlush(() -> {
                if (!hasEnded) { // A session of another transaction manager commits later, without the lease.
                    ofLease.run();
                }
            });
        }
    }

    @Override
    public void afterCompletion(int status) {
        hasEnded = true;
        atEnd.accept(status == STATUS_COMMITTED);
    }
}
