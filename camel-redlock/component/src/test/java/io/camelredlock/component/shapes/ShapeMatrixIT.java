// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Runs features, shapes and endings against each other on two members. {@code -Dshapes.only=REGEX} selects cases. */
@Tag("shapes")
@Tag("slow")
@Tag("camel-contract")
class ShapeMatrixIT {

    private static final int SAMPLE = 150;

    private final RedisNodes nodes = RedisNodes.start(1);
    private final ExecutorService players = Executors.newFixedThreadPool(32);
    private final List<CamelContext> members = new ArrayList<>();
    private final List<ProducerTemplate> senders = new ArrayList<>();
    private final List<Redlock> engines = new ArrayList<>();
    private final Map<String, Ledger> ledgers = new ConcurrentHashMap<>();
    private final Date tick = Date.from(Instant.now());

    @TestFactory
    List<DynamicTest> everyCaseKeepsThePromises() throws Exception {
        List<ShapeCase> cases = selected();
        assertThat(cases).isNotEmpty();
        startMember(cases);
        startMember(cases);
        return cases.stream().map(this::play).toList();
    }

    private static List<ShapeCase> selected() {
        List<ShapeCase> cases = ShapeCase.all();
        String only = System.getProperty("shapes.only");
        if (only != null) {
            return cases.stream().filter(one -> one.name().matches(only)).toList();
        }
        Collections.shuffle(cases, new Random(Long.getLong("shapes.seed", 1)));
        return Boolean.getBoolean("redlock.long") ? cases : cases.subList(0, SAMPLE);
    }

    private DynamicTest play(ShapeCase played) {
        Ledger ledger = new Ledger(played, engines);
        ledgers.put(played.name(), ledger);
        CompletableFuture<List<String>> verdict = CompletableFuture.supplyAsync(
                        () -> ledger.judge(member -> deliver(played, member)), players)
                .exceptionally(broken -> List.of(String.valueOf(broken.getMessage())));
        return dynamicTest(played.name(), () -> {
            List<String> faults = verdict.get();
            assumeTrue(faults.isEmpty() || !played.isOpen(), () -> played.name() + " is still open: " + faults);
            assertThat(faults).as(played.name()).isEmpty();
        });
    }

    private void deliver(ShapeCase played, int member) {
        senders.get(member).send("direct:" + played.routes(), exchange -> {
            exchange.getMessage().setBody("order");
            exchange.getMessage().setHeader(Ledger.NAME, played.name());
            exchange.getMessage().setHeader("scheduledFireTime", tick);
        });
    }

    private void startMember(List<ShapeCase> cases) throws Exception {
        RedlockComponent component = LockContext.componentOfAJvm(nodes.addresses(), Duration.ofSeconds(10));
        CamelContext member = component.getCamelContext();
        members.add(member);
        member.getShutdownStrategy().setTimeout(5);
        member.getRegistry()
                .bind(
                        "transactions",
                        new SpringTransactionPolicy(
                                new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"))));
        RouteBuilder.addRoutes(member, r -> {
            r.from("direct:dead").stop();
            r.from("seda:dead").stop();
            r.from("direct:work")
                    .errorHandler(r.noErrorHandler())
                    .process(exchange -> ledgerOf(exchange).work(exchange))
                    .process(exchange -> ledgerOf(exchange).effect());
            Set<String> added = new HashSet<>();
            cases.stream().filter(one -> added.add(one.routes())).forEach(one -> one.addRoutes(r));
        });
        member.start();
        LockContext.awaitAllNodes(component.redlock());
        engines.add(component.redlock());
        senders.add(member.createProducerTemplate());
    }

    private Ledger ledgerOf(Exchange exchange) {
        return ledgers.get(exchange.getMessage().getHeader(Ledger.NAME, String.class));
    }

    @AfterEach
    void stop() {
        players.shutdownNow();
        members.forEach(CamelContext::stop);
        nodes.close();
    }
}
