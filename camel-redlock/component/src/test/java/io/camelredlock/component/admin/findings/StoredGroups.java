// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import io.camelredlock.component.fixture.Journal;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.processor.aggregate.jdbc.ClusteredJdbcAggregationRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;

/** One member's aggregation repository in a real database. It writes to the journal what Camel does with it. */
public final class StoredGroups extends ClusteredJdbcAggregationRepository {

    /** Runs when the member has read a group and added an item, and has not yet written it back. */
    volatile Runnable beforeWrite = () -> {};

    private final String member;
    private final Journal journal;

    StoredGroups(DataSource database, String table, String member, Journal journal) {
        this(new DataSourceTransactionManager(database), database, table, member, journal);
    }

    public StoredGroups(
            PlatformTransactionManager transactions,
            DataSource database,
            String table,
            String member,
            Journal journal) {
        super(transactions, table, database);
        this.member = member;
        this.journal = journal;
        for (String name : List.of(table, table + "_completed")) {
            new JdbcTemplate(database)
                    .execute("create table if not exists " + name + " (id varchar(255) primary key,"
                            + " exchange bytea not null, version bigint not null, instance_id varchar(255))");
        }
    }

    static DataSource emptyDatabase() {
        return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    /** A strategy that such a repository can store: it keeps the items in the body of the first exchange. */
    public static Exchange join(@Nullable Exchange group, Exchange item) {
        if (group == null) {
            return item;
        }
        String items = group.getMessage().getBody(String.class);
        group.getMessage().setBody(items + "," + item.getMessage().getBody(String.class));
        return group;
    }

    /** Whether the tables have neither an open group nor an unfinished batch. */
    boolean isEmpty() {
        return getKeys().isEmpty() && getKeys(getRepositoryNameCompleted()).isEmpty();
    }

    @Override
    public Exchange add(CamelContext camel, String key, Exchange group) {
        beforeWrite.run();
        return super.add(camel, key, group);
    }

    @Override
    public Set<String> scan(CamelContext camel) {
        Set<String> unfinished = super.scan(camel);
        journal.write(member + " scans");
        return unfinished;
    }

    @Override
    public Exchange recover(CamelContext camel, String exchangeId) {
        Exchange batch = super.recover(camel, exchangeId);
        journal.write(member + " recovers");
        return batch;
    }

    @Override
    public boolean confirmWithResult(CamelContext camel, String exchangeId) {
        boolean wasStored = super.confirmWithResult(camel, exchangeId);
        journal.write(member + " confirms");
        return wasStored;
    }
}
