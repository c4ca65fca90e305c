// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.fixture.CamelRelease;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.camel.Channel;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.Navigate;
import org.apache.camel.Processor;
import org.apache.camel.jta.JtaTransactionPolicy;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Each wrapper recognises its step by a type or a name of Camel's. Without this test, a change there would be silent.
 */
@Tag("camel-contract")
class WrappedStepsIT extends OneLockContext {

    private final AtomicBoolean commitFails = new AtomicBoolean();
    private final List<String> committed = new ArrayList<>();
    private final List<String> written = new ArrayList<>();

    /** No manager reports the end of this transaction. */
    private final JtaTransactionPolicy jta = new JtaTransactionPolicy() {
        @Override
        public void run(JtaTransactionPolicy.Runnable work) throws Throwable {
            if (open) {
                work.run();
                return;
            }
            open = true;
            written.clear();
            try {
                work.run();
            } finally {
                open = false;
            }
            if (commitFails.getAndSet(false)) {
                throw new IOException("the commit failed");
            }
            committed.addAll(written);
        }

        private boolean open;
    };

    @Test
    void eachKindOfStepGetsItsWrapper() throws Exception {
        SpringTransactionPolicy spring = new SpringTransactionPolicy(
                new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
        locks.context.getRegistry().bind("spring", spring);
        locks.context.getRegistry().bind("jta", jta);
        startRoutes(r -> {
            r.from("direct:GuardedStep").log("step");
            r.from("direct:CircuitBreakerSteps").circuitBreaker().log("step");
            r.from("direct:SharedUnitOfWorkStep-split")
                    .split(r.body())
                    .shareUnitOfWork()
                    .log("step");
            r.from("direct:SharedUnitOfWorkStep-multicast")
                    .multicast()
                    .shareUnitOfWork()
                    .log("step");
            r.from("direct:SharedUnitOfWorkStep-loop").loop(2).copy().log("step");
            r.from("direct:PartsStep-split").split(r.body()).log("step");
            r.from("direct:PartsStep-recipientList").recipientList(r.body());
            r.from("direct:IdempotentConsumerStep")
                    .idempotentConsumer(r.body(), new RedlockIdempotentRepository("orders"))
                    .log("step");
            r.from("direct:InnerStep").markRollbackOnlyLast();
            r.from("direct:TransactedStep-spring").transacted("spring").log("step");
            r.from("direct:TransactedStep-spring-policy").policy(spring).log("step");
            if (CamelRelease.RUNS_JTA) {
                r.from("direct:TransactedStep-jta").transacted("jta").log("step");
                r.from("direct:TransactedStep-jta-policy").policy("jta").log("step");
            }
        });

        assertThat(locks.context.getRoutes())
                .hasSize(CamelRelease.RUNS_JTA ? 13 : 11)
                .allSatisfy(route -> {
                    String wrapper = route.getEndpoint().getEndpointUri().replaceAll("direct://|-.*", "");
                    assertThat(typesIn(Objects.requireNonNull(route.navigate())))
                            .contains(wrapper);
                });
    }

    private static Stream<String> typesIn(Object step) {
        List<?> inner = step instanceof Navigate<?> outer && outer.hasNext() ? outer.next() : List.of();
        Stream<?> next = step instanceof Channel channel
                ? Stream.of(channel.getOutput())
                : Objects.requireNonNull(inner).stream();
        return Stream.concat(Stream.of(step.getClass().getSimpleName()), next.flatMap(WrappedStepsIT::typesIn));
    }

    @Test
    @Tag("before-camel-4.24") // camel-jta 4.18 calls a method that Camel 4.24 lacks
    void aJtaStepThatRedeliversAfterAFailedCommitDoesAllPartsAgain() throws Exception {
        locks.context.getRegistry().bind("jta", jta);
        startRoutes(r -> {
            r.onException(IOException.class).maximumRedeliveries(1).redeliveryDelay(0);
            r.from("direct:in")
                    .transacted("jta")
                    .split(r.body().tokenize(","))
                    .idempotentConsumer(r.body(), new RedlockIdempotentRepository("batch"))
                    .process(part -> written.add(part.getMessage().getBody(String.class)));
        });
        commitFails.set(true);

        locks.template().sendBody("direct:in", "a,b,c");
        assertThat(committed).containsExactly("a", "b", "c");

        locks.template().sendBody("direct:in", "c,d");
        assertThat(committed).containsExactly("a", "b", "c", "d");
    }

    @Test
    void aNestedChoiceWhosePreconditionsAllFailIsSkipped() throws Exception {
        startRoutes(r -> r.from("direct:in")
                .step()
                .choice()
                .precondition()
                .when(r.simple("false"))
                .log("never")
                .end()
                .process(locks.journal.step("after")));

        assertThat(locks.send("direct:in").getException()).isNull();
        assertThat(locks.journal.entries()).containsExactly("after");
    }

    @Test
    void onlyAPartThatHasMetALockCarriesOurStrategy() throws Exception {
        Processor note = exchange -> locks.journal.write(
                exchange.getProperty(ExchangePropertyKey.AGGREGATION_STRATEGY) == null ? "none" : "ours");
        startRoutes(r -> {
            r.from("direct:in")
                    .multicast((result, part) -> part)
                    .to("direct:plain", "direct:locked")
                    .end()
                    .process(note);
            r.from("direct:plain").process(note);
            r.from("direct:locked").to("redlock:a").process(note);
        });

        assertThat(locks.send("direct:in").getException()).isNull();

        assertThat(locks.journal.entries()).containsExactly("none", "ours", "none");
    }

    @Test
    void anyRefusalWhileTheContextStopsLeavesTheLeaseToExpire() throws Exception {
        CompletableFuture<Lease> lease = new CompletableFuture<>();
        startRoutes(r -> r.from("direct:in").to("redlock:b").process(exchange -> {
            lease.complete(exchange.getProperty(RedlockConstants.LEASE, Lease.class));
            await().until(locks.context::isStopping);
            throw new RejectedExecutionException("a text that Camel has never used");
        }));
        CompletableFuture<Exchange> sent = locks.sendAsync("direct:in");
        await().until(lease::isDone);

        locks.context.stop();

        assertThat(sent.get().getException()).isInstanceOf(RejectedExecutionException.class);
        assertThat(lease.get().loss().orElseThrow().toString()).contains("abandoned");
    }
}
