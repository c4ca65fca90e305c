// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.ThreadLocks;
import java.time.Duration;
import java.util.Optional;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Gives a {@link Redlock} bean that Spring closes the orderly stop and the warnings that Camel's engines have. */
record OwnEngines(ConfigurableListableBeanFactory beans, Environment environment)
        implements DestructionAwareBeanPostProcessor {

    private static final Duration SPRINGS_DEFAULT = Duration.ofSeconds(30);

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        threadLocks(bean, name)
                .ifPresent(locks -> locks.attach(() -> MethodLocks.isInTransaction()
                        && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()));
        return bean;
    }

    @Override
    public boolean requiresDestruction(Object bean) {
        return bean instanceof Redlock;
    }

    @Override
    public void postProcessBeforeDestruction(Object bean, String name) {
        threadLocks(bean, name)
                .ifPresent(locks -> locks.drain(Binder.get(environment)
                        .bind("spring.lifecycle.timeout-per-shutdown-phase", Duration.class)
                        .orElse(SPRINGS_DEFAULT)));
    }

    /** Empty for a mock too. */
    private Optional<ThreadLocks> threadLocks(Object bean, String name) {
        return bean instanceof Redlock engine
                        && beans.containsBeanDefinition(name)
                        && !"".equals(beans.getBeanDefinition(name).getDestroyMethodName())
                ? Optional.ofNullable(engine.threadLocks())
                : Optional.empty();
    }
}
