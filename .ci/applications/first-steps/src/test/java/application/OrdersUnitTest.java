// SPDX-License-Identifier: Apache-2.0
package application;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.springboot.CurrentLock;
import org.junit.jupiter.api.Test;

class OrdersUnitTest {

    @Test
    void usesTheSuppliedToken() {
        Orders orders = new Orders();
        CurrentLock.runAs("order-7", 42, () -> assertThat(orders.change("7")).endsWith("42"));
    }
}
