// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.twins;

import io.camelredlock.component.fixture.Narayana;
import io.camelredlock.component.twins.shop.CommitVeto;
import io.camelredlock.component.twins.shop.Rows;
import io.camelredlock.component.twins.shop.Run;
import io.camelredlock.component.twins.shop.TwinCase;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.sql.Connection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.XAConnection;
import org.apache.camel.CamelContext;
import org.apache.camel.jta.JtaTransactionPolicy;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.spi.TransactedPolicy;
import org.h2.jdbcx.JdbcDataSource;

/** Writes to H2 over XA, in {@code transacted()} of camel-jta on Narayana. Spring has no part in it. */
final class JtaCaller extends RouteCaller {

    private final TransactionManager manager = Narayana.manager();
    private final JdbcDataSource database = new JdbcDataSource();
    private final Map<Transaction, Connection> enlisted = new ConcurrentHashMap<>();

    JtaCaller(Run run) {
        super(run);
        database.setURL(Rows.URL);
    }

    @Override
    public void prepare(CamelContext context) {
        super.prepare(context);
        if (!run.played.caller().equals(TwinCase.JTA_UNBOUND)) {
            context.getRegistry().bind("narayana", manager);
        }
    }

    @Override
    TransactedPolicy policy(String propagation) {
        return new JtaTransactionPolicy() {
            @Override
            public void run(JtaTransactionPolicy.Runnable work) throws Throwable {
                if (propagation.equals(REQUIRED) && manager.getTransaction() != null) {
                    work.run();
                } else {
                    runInOwnTransaction(work);
                }
            }
        };
    }

    private void runInOwnTransaction(JtaTransactionPolicy.Runnable work) throws Throwable {
        XAConnection branch = database.getXAConnection();
        Transaction outer = manager.suspend();
        manager.begin();
        try {
            enlisted.put(manager.getTransaction(), branch.getConnection());
            manager.getTransaction().enlistResource(branch.getXAResource());
            work.run();
            manager.commit();
        } finally {
            if (manager.getTransaction() != null) {
                manager.rollback();
            }
            branch.close();
            manager.resume(outer);
        }
    }

    @Override
    public ProcessorDefinition<?> begin(RouteDefinition route) {
        return route.transacted(REQUIRED);
    }

    @Override
    public void write(String row) throws Exception {
        Transaction current = Objects.requireNonNull(manager.getTransaction(), "The step has left its transaction.");
        new Rows(run.name).insert(Objects.requireNonNull(enlisted.get(current)), row);
    }

    @Override
    public void spoilCommit() throws Exception {
        manager.getTransaction().registerSynchronization(new CommitVeto());
    }
}
