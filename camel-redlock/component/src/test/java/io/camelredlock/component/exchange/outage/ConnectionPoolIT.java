// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.Lease;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The start warns exactly where exchanges that are held back keep database connections. */
@Isolated("reads the log")
@Tag("slow")
@Tag("camel-contract")
class ConnectionPoolIT {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private final Journal journal = new Journal();

    /** Camel moves transacted() to the top of its route, so a lock step above it is inside too. */
    @ParameterizedTest
    @CsvSource({"inside, '', 2", "above, '', 2", "first, &transactionManager=#database, 2", "first, '', 0"})
    void onlyALockBeforeTheTransactionLeavesThePoolAlone(String lock, String options, int kept) throws Exception {
        JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:mem:", "", "");
        String queue = "jms:" + lock + kept;
        try (CapturedLog log = new CapturedLog();
                RedisNodes nodes = RedisNodes.start(1);
                TestMember member = TestMember.of(nodes, "a")) {
            member.context.addComponent("jms", BROKER.component());
            member.context.getRegistry().bind("database", new DataSourceTransactionManager(pool));
            member.addService()
                    .route(TestRoutes.of(r -> {
                        List.of("1", "2")
                                .forEach(order -> r.from(queue + order + "?transacted=true" + options)
                                        .to("direct:" + lock));
                        addLocks(r);
                    }))
                    .start();
            nodes.get(0).freeze();

            List.of("1", "2")
                    .forEach(order -> member.context.createProducerTemplate().sendBody(queue + order, order));
            await().until(() ->
                    journal.count("asks") == 2 && log.lines().toString().contains("Exchanges wait until Redis"));

            assertThat(pool.getActiveConnections()).isEqualTo(kept);
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("Lock first, and then call a direct: route"))
                    .hasSize(kept);
            nodes.get(0).thaw();
            await().until(() -> journal.count("locked at the commit: true") == 2);
        } finally {
            pool.dispose();
        }
    }

    private void addLocks(RouteBuilder r) {
        r.from("direct:inside").transacted().to("direct:lock").process(this::work);
        r.from("direct:above").to("direct:lock").transacted().process(this::work);
        r.from("direct:first").to("direct:lock").to("direct:transaction");
        r.from("direct:transaction").transacted().process(this::work);
        r.from("direct:lock").process(journal.step("asks")).toD("redlock:order-${body}");
    }

    private void work(Exchange order) {
        Lease lease = order.getProperty(RedlockConstants.LEASE, Lease.class);
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCompletion() {
                journal.write("locked at the commit: " + lease.isValid());
            }
        });
    }
}
