// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.engine;

import io.camelredlock.core.Redlock;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.annotation.Order;

/**
 * Explains a start that fails because a bean needs the engine and there is none: it names the properties that create
 * the engine. It comes before Spring Boot's own analyzer, which advises defining a bean.
 */
@Order(0)
final class MissingEngineAnalyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable failure, NoSuchBeanDefinitionException missing) {
        return missing.getBeanType() == Redlock.class && missing.getNumberOfBeansFound() == 0
                ? new FailureAnalysis(
                        "A bean needs the Redlock engine, but Spring finds none: " + failure.getMessage(),
                        CurrentEngine.ADVICE,
                        missing)
                : null;
    }
}
