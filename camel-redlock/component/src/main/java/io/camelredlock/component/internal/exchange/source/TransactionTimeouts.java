// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.OptionalLibraries;
import io.camelredlock.component.internal.support.options.ContextProperties;
import io.camelredlock.component.internal.support.options.Durations;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.core.spi.Ticker;
import java.time.Duration;
import java.util.Optional;
import org.apache.camel.CamelContext;
import org.apache.camel.Route;
import org.apache.camel.spi.Registry;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Finds the time-outs of transactions, which limit how long an exchange in one may be held back. */
final class TransactionTimeouts {

    /** The assumed time-out of JTA, which has no getter for it. This is the default of Narayana and of Quarkus. */
    private static final Duration DEFAULT_JTA_TIMEOUT = Duration.ofSeconds(60);

    /** The property by which an application states another time-out for JTA. */
    private static final String JTA_TIMEOUT_PROPERTY = "camel.redlock.jta-timeout";

    private static final boolean HAS_SPRING =
            OptionalLibraries.has("org.springframework.transaction.PlatformTransactionManager");
    private static final boolean HAS_CAMEL_SPRING =
            HAS_SPRING && OptionalLibraries.has("org.apache.camel.spring.spi.SpringTransactionPolicy");

    private TransactionTimeouts() {}

    static HoldBackLimit ofStep(OutlineStep transacted, CamelContext context) {
        return of(policyOrManagerOf(transacted, context), context);
    }

    /** Whether the step's transaction covers only the broker from which the route consumes. */
    static boolean isOfBroker(OutlineStep transacted, Route route) {
        Object given = policyOrManagerOf(transacted, route.getCamelContext());
        Object broker = EndpointInspector.option(route.getEndpoint(), "connectionFactory");
        return HAS_CAMEL_SPRING && given != null && Spring.manages(CamelSpring.unwrap(given), broker);
    }

    private static @Nullable Object policyOrManagerOf(OutlineStep transacted, CamelContext context) {
        return transacted.bean == null && HAS_SPRING ? Spring.managerIn(context.getRegistry()) : transacted.bean;
    }

    /**
     * Returns the limit that a transacted step sets. A transaction that is not known to be Spring's counts as JTA,
     * which has the shorter limit.
     */
    static HoldBackLimit of(@Nullable Object policyOrManager, CamelContext context) {
        if (policyOrManager == null) {
            return HoldBackLimit.HOUR;
        }
        Object inner = HAS_CAMEL_SPRING ? CamelSpring.unwrap(policyOrManager) : policyOrManager;
        return (HAS_SPRING ? Spring.of(inner) : Optional.<HoldBackLimit>empty()).orElseGet(() -> ofJta(context));
    }

    private static HoldBackLimit ofJta(CamelContext context) {
        Duration timeout = ContextProperties.find(context, JTA_TIMEOUT_PROPERTY)
                .map(text -> Durations.parse(JTA_TIMEOUT_PROPERTY, text))
                .orElse(DEFAULT_JTA_TIMEOUT);
        return HoldBackLimit.within(
                timeout, "the time-out of its JTA transaction, as the property " + JTA_TIMEOUT_PROPERTY + " states it");
    }

    /** The time left to the calling thread's transaction, if Spring knows it. */
    static HoldBackLimit ofThread(Ticker ticker) {
        return HAS_SPRING ? Spring.ofThread(ticker) : HoldBackLimit.HOUR;
    }

    /** Loaded only if spring-tx is present. */
    private static final class Spring {

        static @Nullable Object managerIn(Registry beans) {
            return beans.findSingleByType(PlatformTransactionManager.class);
        }

        static boolean manages(Object given, @Nullable Object resource) {
            Object manager = given instanceof TransactionTemplate template ? template.getTransactionManager() : given;
            return manager instanceof ResourceTransactionManager local
                    && local.getResourceFactory().equals(resource);
        }

        static Optional<HoldBackLimit> of(@Nullable Object given) {
            if (given instanceof TransactionTemplate template) {
                return ofSeconds(template.getTimeout()).or(() -> of(template.getTransactionManager()));
            }
            if (given instanceof AbstractPlatformTransactionManager manager) {
                return ofSeconds(manager.getDefaultTimeout())
                        .or(() -> manager instanceof JtaTransactionManager
                                ? Optional.empty()
                                : Optional.of(HoldBackLimit.HOUR));
            }
            return Optional.empty();
        }

        private static Optional<HoldBackLimit> ofSeconds(int seconds) {
            return seconds > 0
                    ? Optional.of(HoldBackLimit.ofTransaction(Duration.ofSeconds(seconds)))
                    : Optional.empty();
        }

        static HoldBackLimit ofThread(Ticker ticker) {
            HoldBackLimit limit = HoldBackLimit.HOUR;
            for (Object resource :
                    TransactionSynchronizationManager.getResourceMap().values()) {
                // The getter for the remaining time would mark an overdue transaction for rollback.
                if (resource instanceof ResourceHolderSupport holder && holder.getDeadline() != null) {
                    limit = limit.orShorter(HoldBackLimit.ofTransaction(
                            Duration.ofMillis(holder.getDeadline().toInstant().toEpochMilli() - ticker.wallMillis())));
                }
            }
            return limit;
        }
    }

    /** Loaded only if camel-spring is present. */
    private static final class CamelSpring {

        static Object unwrap(Object policy) {
            return policy instanceof SpringTransactionPolicy spring ? spring.getTransactionTemplate() : policy;
        }
    }
}
