// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.recipes.Once;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** A rollback to a savepoint means the same with the starter's engine and with the application's own. */
@Tag("slow")
@Tag("camel-contract")
final class SavepointIT {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itFreesTheLaterKeysAndKeepsTheLockOfAMethod(boolean hasOwnEngine) {
        try (RedisNodes nodes = RedisNodes.start(1);
                Shop shop = new Shop(nodes, hasOwnEngine ? List.of(StopAndWarningsIT.OwnEngine.class) : List.of())) {
            TransactionTemplate nested = new TransactionTemplate(shop.manager);
            nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
            Once once = new Once(shop.redlock, "invoices");
            Consumer<String> book = id -> Shop.unchecked(() -> once.run(id, (_, _) -> {
                shop.write(id);
                return true;
            }));

            shop.inTransaction(() -> {
                book.accept("earlier");
                nested.executeWithoutResult(part -> {
                    shop.orders.locked("later", () -> book.accept("later"));
                    part.setRollbackOnly();
                });
                assertThat(shop.key("later")).isPresent();
            });
            assertThat(shop.key("later")).isEmpty();
            List.of("earlier", "later").forEach(book);

            assertThat(shop.rows("earlier")).isOne();
            assertThat(shop.rows("later")).isOne();
        }
    }
}
