// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.component.internal.support.options.CapturedLog;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.seda.SedaComponent;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.apache.camel.support.EventNotifierSupport;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The set-up of tests whose route takes a lock and sends it to a queue. They read the log, and must be
 * {@code @Isolated}.
 */
abstract class SendingRoutes extends OneLockContext {

    static final String START = "direct:start";

    /** Sends the exchange to a queue, and returns when the work behind it has completed. */
    static final String AUDIT = "direct:audit";

    /** Sends the exchange to a queue whose work lasts until {@link #finishQueue}. */
    static final String SHIP = "direct:ship";

    /** Writes to the journal whether the first lease that was sent is still held. */
    static final String LOOK = "direct:look";

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    final String name = UUID.randomUUID().toString();
    final String step = "redlock:" + name + "?timeout=" + PATIENCE.toMillis() / 2 + "ms";
    final String release = step + "&operation=release";
    final List<Lease> sent = new CopyOnWriteArrayList<>();

    private final AtomicInteger completed = new AtomicInteger();
    private final DataSourceTransactionManager manager =
            new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));

    void start(Consumer<RouteBuilder> routes) throws Exception {
        locks.context.getRegistry().bind("required", new SpringTransactionPolicy(manager));
        locks.context.getComponent("seda", SedaComponent.class).setDefaultPollTimeout(10);
        locks.context.getManagementStrategy().addEventNotifier(new EventNotifierSupport() {
            @Override
            public void notify(CamelEvent event) { // It comes after all completions.
                if (event instanceof CamelEvent.ExchangeCompletedEvent done
                        && done.getExchange().getProperty("queued") != null) {
                    completed.incrementAndGet();
                }
            }
        });
        startRoutes(r -> {
            routes.accept(r);
            r.from(AUDIT)
                    .process(this::note)
                    .to("seda:audit?waitForTaskToComplete=Never")
                    .process(e -> awaitQueue());
            r.from(SHIP).process(this::note).to("seda:ship");
            r.from(LOOK).process(exchange -> look());
            r.from("seda:audit").setProperty("queued", r.constant(true));
            r.from("seda:ship").setProperty("queued", r.constant(true)).process(exchange -> workMayEnd.await());
        });
    }

    void note(Exchange exchange) {
        sent.add(exchange.getProperty(RedlockConstants.LEASE, Lease.class));
    }

    void look() {
        locks.journal.write(sent.get(0).isValid() ? "held" : "free");
    }

    void finishQueue() {
        workMayEnd.countDown();
        awaitQueue();
    }

    void awaitQueue() {
        until(() -> completed.get() == sent.size());
    }

    static void until(Callable<Boolean> event) {
        await().pollInterval(Duration.ofMillis(2)).until(event);
    }

    /** Sends an exchange without a reply, which must succeed. */
    Exchange call(String uri) {
        Exchange done = locks.template().send(uri, exchange -> {});
        assertThat(done.getException()).isNull();
        return done;
    }

    void inTransaction(Runnable work) {
        new TransactionTemplate(manager).executeWithoutResult(transaction -> work.run());
    }

    Redlock engine() {
        return locks.component().redlock();
    }

    /** Returns the warnings about routes, without those about the nodes. */
    List<String> warnings() {
        return log.text()
                .lines()
                .filter(line -> line.matches(".*WARN.*(Warnings|LossCheck) .*"))
                .toList();
    }

    /** Asserts the journal, and that no lease is left. */
    void assertStory(String... entries) {
        until(() -> locks.journal.entries().size() >= entries.length);
        assertThat(locks.journal.entries()).containsExactly(entries);
        until(() -> sent.stream().noneMatch(Lease::isValid));
    }
}
