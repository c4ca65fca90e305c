// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.transaction;

import jakarta.transaction.Synchronization;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.resource.transaction.spi.TransactionCoordinator;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Runs a check between Hibernate's last flush and its commit. That flush comes after Spring's callbacks, and may wait
 * long for a row. The JVM loads this class only if the application has Hibernate and spring-orm.
 */
record HibernateFlush(Runnable check) implements Synchronization {

    /**
     * Adds the check to each session of this thread. If it throws, Hibernate rolls back. A session under JTA needs
     * none, because Spring flushes that before its own callbacks.
     */
    static void checkAfter(Runnable check) {
        for (Object resource :
                TransactionSynchronizationManager.getResourceMap().values()) {
            // At an unwrap, another provider of JPA would throw, and might doom the transaction.
            if (resource instanceof EntityManagerHolder holder
                    && holder.getEntityManager().isOpen()
                    && holder.getEntityManager().getDelegate() instanceof SessionImplementor session) {
                TransactionCoordinator coordinator = session.getTransactionCoordinator();
                if (!coordinator.getTransactionCoordinatorBuilder().isJta() && coordinator.isTransactionActive()) {
                    coordinator.getLocalSynchronizations().registerSynchronization(new HibernateFlush(check));
                }
            }
        }
    }

    @Override
    public void beforeCompletion() {
        check.run();
    }

    @Override
    public void afterCompletion(int status) {}
}
