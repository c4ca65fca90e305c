// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.jta.JtaTransactionManager;

/** The property that states JTA's time-out, while Camel ignores missing properties. */
@Tag("camel-contract")
final class JtaTimeoutTest {

    @AutoClose
    private final CamelContext context = new DefaultCamelContext();

    @Test
    void itHasItsDefault() {
        HoldBackLimit usual = limit();

        context.getPropertiesComponent().setIgnoreMissingProperty(true);

        assertThat(limit()).isEqualTo(usual);
    }

    @Test
    void anUnreadableValueIsRefused() {
        context.getPropertiesComponent().setIgnoreMissingProperty(true);
        context.getPropertiesComponent().addInitialProperty("camel.redlock.jta-timeout", "{{unset}}");

        assertThatThrownBy(this::limit).hasMessageContainingAll("camel.redlock.jta-timeout", "is not a duration");
    }

    private HoldBackLimit limit() {
        return TransactionTimeouts.of(new JtaTransactionManager(), context);
    }
}
