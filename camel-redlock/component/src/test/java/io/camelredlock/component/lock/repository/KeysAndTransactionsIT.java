// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.component.lock.repository.IdempotentConsumerIT.once;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.core.services.Marks;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.Exchange;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.model.TransactedDefinition;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** A key is marked only if the effect of its work stands: in transactions, retries and batches. */
@Tag("camel-contract")
@Tag("slow")
@Tag("lengthy")
final class KeysAndTransactionsIT extends TwoOnceMembers {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private final DriverManagerDataSource data =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    private final JdbcTemplate sql = new JdbcTemplate(data);
    private final DataSourceTransactionManager transactions = new DataSourceTransactionManager(data);
    private final AtomicBoolean failed = new AtomicBoolean();

    @BeforeEach
    void createTable() {
        sql.execute("create table item(name varchar(10))");
        for (String propagation : List.of("REQUIRED", "REQUIRES_NEW")) {
            SpringTransactionPolicy policy = new SpringTransactionPolicy(transactions);
            policy.setPropagationBehaviorName("PROPAGATION_" + propagation);
            a.context.getRegistry().bind(propagation, policy);
        }
    }

    /** Without synchronization, Spring reports no commit, as with its JMS transaction manager. */
    @ParameterizedTest
    @CsvSource({
        "REQUIRED,false,false,true",
        "REQUIRED,true,false,true",
        "REQUIRED,false,true,true",
        "REQUIRES_NEW,true,false,true",
        "REQUIRED,false,true,false",
        "REQUIRES_NEW,true,false,false"
    })
    void aBatchThatRolledBackStoresEachRowOnce(String inner, boolean shared, boolean eager, boolean reported)
            throws Exception {
        if (!reported) {
            transactions.setTransactionSynchronization(DataSourceTransactionManager.SYNCHRONIZATION_NEVER);
        }
        a.start(r -> {
            r.from("direct:in")
                    .transacted("REQUIRED")
                    .split(r.body().tokenize(","))
                    .shareUnitOfWork(shared)
                    .to("direct:row")
                    .end()
                    .process(this::failOnce);
            r.from("direct:row")
                    .transacted(inner)
                    .idempotentConsumer(r.body(), a.once)
                    .completionEager(eager)
                    .process(this::insert);
        });

        assertThat(a.send("a,b,a,c").getException()).isNotNull();
        assertThat(a.send("a,b,a,c").getException()).isNull();
        assertThat(a.send("c,b").getException()).isNull();

        assertThat(sql.queryForList("select name from item", String.class)).containsExactlyInAnyOrder("a", "b", "c");
        awaitNoLeases();
    }

    /** Camel clears this mark when the transaction has rolled back, so the exchange looks successful. */
    @ParameterizedTest
    @CsvSource({"true,true,true", "true,false,true", "true,false,false", "false,true,true", "false,false,false"})
    void markRollbackOnlyLastFreesTheKey(boolean inTransaction, boolean reported, boolean byHandler) throws Exception {
        if (!reported) {
            transactions.setTransactionSynchronization(DataSourceTransactionManager.SYNCHRONIZATION_NEVER);
        }
        a.start(r -> {
            r.onException(IOException.class).handled(true).markRollbackOnlyLast();
            r.from("direct:in").to(inTransaction ? "direct:transaction" : "direct:key");
            r.from("direct:key")
                    .idempotentConsumer(r.body(), a.once)
                    .to(inTransaction ? "direct:row" : "direct:transaction");
            r.from("direct:row").process(this::insert);
            TransactedDefinition steps = r.from("direct:transaction")
                    .transacted("REQUIRES_NEW")
                    .to(inTransaction ? "direct:key" : "direct:row");
            if (byHandler) {
                steps.process(this::failOnce);
            } else {
                steps.filter(exchange -> !failed.getAndSet(true)).markRollbackOnlyLast();
            }
        });

        for (int delivery = 0; delivery < 3; delivery++) {
            assertThat(a.send("a").getException()).isNull();
        }

        assertThat(failed).isTrue();
        assertThat(sql.queryForList("select name from item", String.class)).containsExactly("a");
        awaitNoLeases();
    }

    @Test
    void aTransactionThatWaitsForAKeyKeepsTheLockThatItsWorkerNeeds() throws Exception {
        a.once.setTimeout(30_000L);
        a.start(r -> r.from("direct:in")
                .choice()
                .when(r.body().isEqualTo("lock"))
                .to("redlock:stock")
                .otherwise()
                .idempotentConsumer(r.body(), a.once)
                .process(journal.step("a")));
        b.start(r -> once(r).process(journal.step("b has the key")).to("redlock:stock?timeout=2s"));

        CompletableFuture<Exchange> worker = new TransactionTemplate(transactions).execute(status -> {
            assertThat(a.send("lock").getException()).isNull();
            CompletableFuture<Exchange> working = b.sendAsync("7");
            soon().until(() -> journal.has("b has the key"));
            assertThat(a.send("7").getException()).isNull();
            return working;
        });

        assertThat(Objects.requireNonNull(worker).get().getException()).isInstanceOf(LockNotAcquiredException.class);
        assertThat(journal.has("a")).isTrue();
    }

    /** Without a name, Camel takes the bean PROPAGATION_REQUIRED, whatever its propagation. */
    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"REQUIRES_NEW", "{{unset:REQUIRES_NEW}}"})
    void aSideTransactionThatRollsBackLeavesTheKeyToTheMainOne(@Nullable String policy) throws Exception {
        a.context
                .getRegistry()
                .bind("PROPAGATION_REQUIRED", a.context.getRegistry().lookupByName("REQUIRES_NEW"));
        a.start(r -> {
            once(r).to("direct:main");
            r.from("direct:main").transacted("REQUIRED").process(this::insert).to("direct:audit");
            r.from("direct:audit").transacted(policy).markRollbackOnlyLast();
        });

        a.send("a");
        a.send("a");

        assertThat(sql.queryForList("select name from item", String.class)).containsExactly("a");
    }

    @Test
    void theRollbackOfACallerOutsideCamelFreesTheKey() throws Exception {
        a.start(r -> once(r).process(this::insert));

        new TransactionTemplate(transactions).executeWithoutResult(transaction -> {
            a.send("a");
            a.send("a");
            transaction.setRollbackOnly();
        });
        a.send("a");
        a.send("a");

        assertThat(sql.queryForList("select name from item", String.class)).containsExactly("a");
    }

    @Test
    void aFullQueueLeavesTheKeyFree() throws Exception {
        a.start(r -> once(r).to("seda:unread?size=1"));
        assertThat(a.send("7").getException()).isNull();

        assertThat(a.send("8").getException()).hasMessageContaining("full");

        assertThat(a.once.contains("8")).as("done or in progress").isFalse();
        assertThat(a.once.contains("7")).as("in progress in the queue").isTrue();
    }

    /**
     * The warning at the start names both ways: a manager that reports its commits, or a send outside the transaction.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailedCommitOfTheConsumerLosesNoForwardedMessage(boolean reported) throws Exception {
        JmsComponent jms = BROKER.transacted();
        JmsTransactionManager manager = new JmsTransactionManager(jms.getConnectionFactory()) {
            private static final long serialVersionUID = 1;

            @Override
            protected void doCommit(DefaultTransactionStatus status) {
                if (journal.has("forwarded") && !failed.getAndSet(true)) {
                    doRollback(status);
                    throw new TransactionSystemException("the link broke");
                }
                super.doCommit(status);
            }
        };
        manager.setTransactionSynchronization(JmsTransactionManager.SYNCHRONIZATION_ALWAYS);
        jms.setTransactionManager(manager);
        if (!reported) {
            manager.setTransactionSynchronization(JmsTransactionManager.SYNCHRONIZATION_NEVER);
        }
        a.context.addComponent("jms", jms);
        a.context.addComponent("plain", BROKER.component());
        a.start(r -> {
            r.from("direct:in").to("plain:orders");
            r.from("jms:orders")
                    .process(journal.step("received"))
                    .idempotentConsumer(r.body(), a.once)
                    .to(reported ? "jms:accepted" : "plain:accepted")
                    .process(journal.step("forwarded"));
            r.from("plain:accepted").process(journal.step("arrived"));
        });

        a.send("7");

        soon().until(() -> journal.has("arrived") && journal.count("received") == 2);
        a.context.getRouteController().stopAllRoutes();
        assertThat(journal.count("forwarded")).isEqualTo(reported ? 2 : 1);
        assertThat(journal.count("arrived")).isOne();
        awaitNoLeases();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRetryOfTheSubRouteDoesTheWork(boolean removeOnFailure) throws Exception {
        a.start(r -> {
            r.from("direct:in")
                    .errorHandler(r.defaultErrorHandler().maximumRedeliveries(1).redeliveryDelay(0))
                    .to("direct:book");
            r.from("direct:book")
                    .errorHandler(r.noErrorHandler())
                    .idempotentConsumer(r.body(), a.once)
                    .removeOnFailure(removeOnFailure)
                    .process(this::failOnce)
                    .process(journal.step("work"));
        });

        assertThat(a.send("7").getException()).isNull();

        assertThat(journal.entries()).containsExactly("work");
        awaitNoLeases();
        assertThat(a.once.contains("7")).isTrue();
    }

    /** The error handler of the sub-route marks the exchange as failed, and Camel never clears that mark. */
    @Test
    void aRetryAfterADoCatchMarksTheKey() throws Exception {
        a.start(r -> {
            r.from("direct:in")
                    .loop(2)
                    .doTry()
                    .to("direct:book")
                    .doCatch(IOException.class)
                    .log("failed");
            r.from("direct:book")
                    .idempotentConsumer(r.body(), a.once)
                    .process(this::failOnce)
                    .process(journal.step("work"));
        });

        assertThat(a.send("7").getException()).isNull();
        assertThat(a.send("7").getException()).isNull();

        assertThat(journal.entries()).containsExactly("work");
    }

    @Test
    void retriesThatAllFailReportTheFailureAndMarkTheKeyWithoutRemoveOnFailure() throws Exception {
        a.start(r -> {
            r.from("direct:in")
                    .errorHandler(r.defaultErrorHandler().maximumRedeliveries(2).redeliveryDelay(0))
                    .to("direct:book");
            r.from("direct:book")
                    .errorHandler(r.noErrorHandler())
                    .idempotentConsumer(r.body(), a.once)
                    .removeOnFailure(false)
                    .process(journal.step("attempt"))
                    .throwException(new IOException("a lasting fault"));
        });

        assertThat(a.send("7").getException()).hasMessage("a lasting fault");
        assertThat(a.send("7").getException()).isNull();

        assertThat(journal.count("attempt")).isEqualTo(3);
        awaitNoLeases();
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct:dead", "seda:dead"})
    void aDeadLetterCanRunAgain(String channel) throws Exception {
        a.start(r -> {
            r.errorHandler(r.deadLetterChannel(channel));
            once(r).process(this::failOnce).process(journal.step("work"));
            r.from(channel).process(journal.step("dead"));
        });
        a.send("7");
        soon().until(() -> journal.has("dead"));
        awaitNoLeases();

        a.send("7");

        assertThat(journal.entries()).containsExactly("dead", "work");
    }

    @Test
    void ofTwoBatchesThatWaitForEachOtherOneGivesUp() throws Exception {
        startBatches();
        CompletableFuture<Exchange> ascending = a.sendAsync("1,2");
        CompletableFuture<Exchange> descending = b.sendAsync("2,1");
        soon().until(() -> journal.count("part begins") == 2);

        workMayEnd.countDown();

        soon().until(() -> ascending.isDone() && descending.isDone());
        assertThat(ascending.get().getException()).isNull();
        assertThat(descending.get().getException()).hasMessageContainingAll("deadlock", "orders:1", "orders:2");
        assertThat(List.of("1", "2")).allMatch(a.once::contains);
        awaitNoLeases();
    }

    @Test
    void aBatchWaitsForSlowWorkAlthoughItKeepsALaterKey() throws Exception {
        a.start(r -> once(r).process(journal.workUntil(workMayEnd, "slow")));
        b.start(r -> r.from("direct:in")
                .split(r.body().tokenize(","))
                .shareUnitOfWork()
                .idempotentConsumer(r.body(), b.once)
                .process(journal.step("part")));
        CompletableFuture<Exchange> slow = a.sendAsync("1");
        soon().until(() -> journal.has("slow begins"));
        CompletableFuture<Exchange> batch = b.sendAsync("2,1");
        Marks turns = b.component().redlock().marks("#wanted", Duration.ofMinutes(1));
        soon().until(() -> turns.read("orders:1").orElse(0) >= 3);

        workMayEnd.countDown();

        assertThat(slow.get().getException()).isNull();
        assertThat(batch.get().getException()).isNull();
        assertThat(journal.count("part")).isOne();
    }

    private void startBatches() throws Exception {
        startBoth(r -> r.from("direct:in")
                .split(r.body().tokenize(","))
                .shareUnitOfWork()
                .idempotentConsumer(r.body())
                .idempotentRepository("once")
                .process(journal.workUntil(workMayEnd, "part")));
    }

    private void insert(Exchange exchange) {
        sql.update("insert into item values(?)", exchange.getMessage().getBody(String.class));
    }

    private void failOnce(Exchange exchange) throws IOException {
        if (!failed.getAndSet(true)) {
            throw new IOException("a passing fault");
        }
    }
}
