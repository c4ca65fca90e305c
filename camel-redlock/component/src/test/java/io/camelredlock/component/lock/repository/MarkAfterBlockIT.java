// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.component.internal.support.options.CapturedLog;
import java.util.UUID;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Keys of effects that no rollback undoes. */
@Isolated
@Tag("slow")
@Tag("camel-contract")
final class MarkAfterBlockIT extends OneLockContext {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    private final String name = "mails-" + UUID.randomUUID();
    private final RedlockIdempotentRepository once = new RedlockIdempotentRepository(name);

    /** The last part fails in two deliveries of its batch. */
    @ParameterizedTest
    @CsvSource({
        "true, false, a b x x x",
        "true, true, a b x x x",
        "false, false, a b x a b x a b x",
        "false, true, a b x a b x a b x"
    })
    void onlyTheOptionKeepsGoodPartsFromRunningAgain(boolean option, boolean shared, String runs) throws Exception {
        once.setMarkAfterBlock(option);
        locks.context.addComponent("jms", BROKER.component());
        startRoutes(r -> {
            var parts = r.from("jms:" + name + "?transacted=true&receiveTimeout=50")
                    .split(r.body().tokenize(","));
            parts.setShareUnitOfWork(String.valueOf(shared));
            parts.idempotentConsumer(r.body(), once).process(exchange -> {
                String part = exchange.getMessage().getBody(String.class);
                locks.journal.write(part);
                if (part.equals("x") && locks.journal.count("x") < 3) {
                    throw new IllegalStateException("The mailbox is full.");
                }
            });
        });
        BROKER.awaitConsumer(name);

        locks.template().sendBody("jms:" + name, "a,b,x");

        await().until(() -> locks.journal.count("x") == 3);
        assertThat(String.join(" ", locks.journal.entries())).isEqualTo(runs);
        assertThat(log.text().lines().filter(line -> line.contains("markAfterBlock=true")))
                .hasSize(option ? 0 : 1);
    }

    @Test
    void theMarkOutlastsTheRollbackOfADatabase() throws Exception {
        once.setMarkAfterBlock(true);
        locks.context
                .getRegistry()
                .bind(
                        "database",
                        new SpringTransactionPolicy(
                                new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"))));
        startRoutes(r -> {
            r.from("direct:in").transacted("database").to("direct:mail").rollback();
            r.from("direct:mail").idempotentConsumer(r.constant("a"), once).process(locks.journal.step("mail"));
        });

        assertThat(locks.send("direct:in").isFailed()).isTrue();
        locks.send("direct:in");

        assertThat(locks.journal.entries()).containsExactly("mail");
    }

    @Test
    void workThatTheBlockHandsOnCanStillFail() throws Exception {
        once.setMarkAfterBlock(true);
        startRoutes(r -> {
            r.from("direct:in").idempotentConsumer(r.constant("a"), once).to("seda:mail?waitForTaskToComplete=Never");
            r.from("seda:mail")
                    .process(locks.journal.workUntil(workMayEnd, "mail"))
                    .rollback();
        });

        locks.send("direct:in");
        workMayEnd.countDown();
        locks.send("direct:in");

        await().until(() -> locks.journal.count("mail ends") == 2);
    }
}
