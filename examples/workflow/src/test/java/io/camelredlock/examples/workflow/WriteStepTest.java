// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockConstants;
import java.util.UUID;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.builder.ExchangeBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a step does with a lock that it has acquired anew. */
class WriteStepTest {

    private final CamelContext context = new DefaultCamelContext();
    private final JdbcDataSource memory = new JdbcDataSource();
    private final OrderTable orders = new OrderTable(memory);

    @BeforeEach
    void reserveAndPack() throws Exception {
        memory.setUrl("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        orders.create();
        orders.open("order 1");
        goesOn("first", "reserve");
        goesOn("first", "pack");
    }

    private boolean goesOn(String run, String step) throws Exception {
        Exchange exchange = ExchangeBuilder.anExchange(context)
                .withHeader(WriteStep.ORDER, "order 1")
                .withHeader(WriteStep.RUN, run)
                .withHeader(RedlockConstants.FENCING_TOKEN, 1L)
                .withHeader(RedlockConstants.ADOPTED, false)
                .build();
        new WriteStep(step, orders, () -> {}).process(exchange);
        return !exchange.isRouteStop();
    }

    @Test
    void aRepeatedStepWritesOnceAndStillSendsItsMessage() throws Exception {
        assertThat(goesOn("first", "charge")).isTrue();
        assertThat(goesOn("first", "charge")).isTrue();

        assertThat(orders.history()).extracting(Entry::step).containsExactly("reserve", "pack", "charge");
    }

    @Test
    void aDuplicateOfACompleteRunEnds() throws Exception {
        goesOn("first", "charge");
        goesOn("first", "ship");

        assertThat(goesOn("first", "charge")).isFalse();
        assertThat(orders.history()).hasSize(4);
    }

    @Test
    void aRunEndsIfAnotherHasComeBetween() throws Exception {
        assertThat(goesOn("second", "reserve")).isTrue();

        assertThat(goesOn("first", "charge")).isFalse();
        assertThat(orders.history()).hasSize(3);
    }
}
