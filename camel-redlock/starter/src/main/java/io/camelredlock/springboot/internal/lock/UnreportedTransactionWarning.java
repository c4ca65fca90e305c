// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Warns once of a caller's transaction whose commit Spring will not report, because the lock of {@code @WithLock} may
 * then end before that commit. It needs neither JMS nor JTA on the class path. Thread-safe.
 */
final class UnreportedTransactionWarning {

    private static final Logger LOG = LoggerFactory.getLogger(UnreportedTransactionWarning.class);

    private static final Integer JTA_ACTIVE = 0;
    private static final List<Class<?>> JTA =
            present("jakarta.transaction.TransactionManager", "jakarta.transaction.UserTransaction");
    private static final List<Class<?>> JMS_HOLDER = present("org.springframework.jms.connection.JmsResourceHolder");
    private static final List<Class<?>> JMS_SESSION = present("jakarta.jms.Session");

    private final ListableBeanFactory beans;
    private final AtomicBoolean warned = new AtomicBoolean();

    UnreportedTransactionWarning(ListableBeanFactory beans) {
        this.beans = beans;
    }

    void warnIfOpen(LockedMethod method) {
        if (!warned.get() && isOpen() && warned.compareAndSet(false, true)) {
            LOG.warn(
                    "{}: Spring does not report the caller's transaction, so the lock may end before the commit. For JMS, give"
                            + " the consumer a transaction manager with setTransactionSynchronization(SYNCHRONIZATION_ALWAYS)."
                            + " For JTA, begin the transaction through Spring's JtaTransactionManager."
                            + " This warning appears only once.",
                    method);
        }
    }

    private boolean isOpen() {
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            return false;
        }
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                        .anyMatch(UnreportedTransactionWarning::isTransacted)
                || JTA.stream()
                        .flatMap(type -> Stream.of(beans.getBeanNamesForType(type)))
                        .anyMatch(name -> JTA_ACTIVE.equals(ask(beans.getBean(name), JTA, "getStatus")));
    }

    /** Spring also binds resources without a transaction: for SUPPORTS, for a web request and for any JMS listener. */
    private static boolean isTransacted(Object resource) {
        boolean hasSilentManager = !TransactionSynchronizationManager.isSynchronizationActive()
                && resource instanceof ResourceHolderSupport holder
                && holder.isSynchronizedWithTransaction();
        return hasSilentManager
                || Boolean.TRUE.equals(ask(ask(resource, JMS_HOLDER, "getSession"), JMS_SESSION, "getTransacted"));
    }

    /** Returns null if the target has none of the types or cannot answer, because a warning must not fail the call. */
    private static @Nullable Object ask(@Nullable Object target, List<Class<?>> types, String getter) {
        try {
            for (Class<?> type : types) {
                if (type.isInstance(target)) {
                    return type.getMethod(getter).invoke(target);
                }
            }
        } catch (ReflectiveOperationException failure) {
            LOG.debug("The caller's transaction could not be checked.", failure);
        }
        return null;
    }

    private static List<Class<?>> present(String... names) {
        ClassLoader loader = UnreportedTransactionWarning.class.getClassLoader();
        return Stream.of(names)
                .filter(name -> ClassUtils.isPresent(name, loader))
                .<Class<?>>map(name -> ClassUtils.resolveClassName(name, loader))
                .toList();
    }
}
