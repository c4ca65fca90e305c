// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.claims;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.integration.LeaseReport;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Two members with the same routes, and a journal for each lock. An outage takes seconds, so many shapes share one, and
 * each locks its own name. A message has that name in the header {@code name}, and its sender in {@code who}.
 */
final class Rivals implements AutoCloseable {

    /** A step that locks the name of the message. */
    static final String LOCK = "redlock:shape?lockName=${header.name}&timeout=60s";

    final LockContext a;
    final LockContext b;
    final RedisNodes nodes;
    final Gate workMayEnd = new Gate();
    final TransactionTemplate transaction = new TransactionTemplate(
            new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID())));

    private final Map<String, Journal> journals = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<CompletableFuture<Exchange>> rivals = new ArrayList<>();

    /** A latch that work awaits although it is interrupted, as a call of JDBC does. */
    static final class Gate {

        private final CompletableFuture<?> open = new CompletableFuture<>();

        void open() {
            open.complete(null);
        }

        void pass() {
            open.completeOnTimeout(null, 2 * PATIENCE.toSeconds(), TimeUnit.SECONDS)
                    .join();
        }
    }

    Rivals(RedisNodes nodes) {
        this.nodes = nodes;
        a = member(nodes, "a");
        b = member(nodes, "b");
    }

    private static LockContext member(RedisNodes nodes, String id) {
        LockContext member = new LockContext(nodes).withShortTtl();
        member.component().getConfiguration().setMemberId(id);
        member.context.getRegistry().bind("keys", new RedlockIdempotentRepository("keys"));
        return member;
    }

    /** Starts the routes on both members, with {@code direct:enter}, which locks and writes its sender down. */
    void start(LambdaRouteBuilder routes) throws Exception {
        for (LockContext member : List.of(a, b)) {
            member.start(TestRoutes.of(r -> {
                routes.accept(r);
                r.from("direct:enter").to(LOCK).process(work());
            }));
            LockContext.awaitAllNodes(member.component().redlock());
        }
    }

    static RedlockPolicy policy() {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("${header.name}");
        policy.setTimeout(PATIENCE.toMillis());
        return policy;
    }

    Journal journal(String name) {
        return journals.computeIfAbsent(name, first -> new Journal());
    }

    Journal journal(Exchange exchange) {
        return journal(exchange.getMessage().getHeader("name", String.class));
    }

    Processor note(String entry) {
        return exchange -> journal(exchange).write(entry);
    }

    /** The first run for a name lasts until {@link #workMayEnd}. Each later one writes down its sender. */
    Processor work() {
        return exchange -> {
            Journal journal = journal(exchange);
            if (journal.entries().isEmpty()) {
                journal.write("begins");
                workMayEnd.pass();
                journal.write("ends");
            } else {
                journal.write(exchange.getMessage().getHeader("who", String.class));
            }
        };
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The journal shows what became of the message.
    void send(LockContext member, String uri, String name, String who) {
        request(member, uri, name, who);
    }

    private CompletableFuture<Exchange> request(LockContext member, String uri, String name, String who) {
        return CompletableFuture.supplyAsync(
                () -> member.template()
                        .send(uri, exchange -> exchange.getMessage().setHeaders(Map.of("name", name, "who", who))),
                threads);
    }

    /** Sends to the route of each name on the first member, and returns when all work has begun. */
    void begin(Collection<String> names) {
        names.forEach(name -> send(a, "direct:" + name, name, "retry"));
        names.forEach(name -> await().alias(name).until(() -> journal(name).has("begins")));
    }

    /** Has another thread of the first member, and the second member, ask for the name. */
    void compete(String uri, String name) {
        rivals.add(request(a, uri, name, "rival"));
        rivals.add(request(b, uri, name, "rival"));
    }

    /** Keeps all nodes down until the first member has lost its leases, and then starts them without their data. */
    void restartRedis() {
        loseLeases(() -> nodes.forEach(RedisNode::kill));
        nodes.forEach(RedisNode::restartEmpty);
    }

    /** Causes a lasting fault, and asks each lease whether it is valid. That question ends a doubt in a loss. */
    void loseLeases(Runnable fault) {
        List<Lease> held = a.component().redlock().admin().leases().stream()
                .map(LeaseReport::lease)
                .toList();
        assertThat(held).isNotEmpty();
        fault.run();
        await().until(() -> held.stream().noneMatch(Lease::isValid));
    }

    /** Returns when Redis has granted locks again for long enough that any waiter would have entered a free one. */
    void outlastTakeoverWait() throws InterruptedException {
        Redlock other = b.component().redlock();
        await().ignoreExceptions().until(() -> {
            other.acquire(other.request("control").timeout(PATIENCE))
                    .orElseThrow()
                    .close();
            return true;
        });
        await().pollDelay(LockContext.TTL.plusSeconds(1)).until(() -> true);
    }

    /** Asserts that each rival has got its lock in the end. */
    void awaitRivals() {
        for (CompletableFuture<Exchange> rival : rivals) {
            assertThat(rival).succeedsWithin(PATIENCE.plus(Duration.ofSeconds(10)));
            assertThat(rival.join().getException())
                    .as("%s", rival.join().getMessage().getHeaders())
                    .isNull();
        }
    }

    /** Asserts that no lease and no claim is left. */
    void awaitNothingHeld() {
        await().untilAsserted(() ->
                assertThat(b.component().redlock().admin().locks(100).locks()).isEmpty());
        await().until(() -> a.component().redlock().leases() == 0);
    }

    @Override
    public void close() {
        workMayEnd.open();
        threads.shutdownNow();
        a.close();
        b.close();
    }
}
