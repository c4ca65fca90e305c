// SPDX-License-Identifier: Apache-2.0
package application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LockTakenException;
import io.camelredlock.core.Redlock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
class OrdersTest {

    @Test
    void refusesOnlyTheLockedOrder(@Autowired Orders orders, @Autowired Redlock redlock) throws Exception {
        try (Lease other =
                redlock.acquireAsync(redlock.request("order-7")).get().orElseThrow()) {
            assertThatThrownBy(() -> orders.change("7")).isInstanceOf(LockTakenException.class);
            assertThat(orders.change("8")).startsWith("Changed order 8");
        }
    }
}
