// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.internal.support.camel.StatelessAdvice;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.Expression;
import org.apache.camel.builder.Builder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.model.ResequenceDefinition;
import org.apache.camel.support.ExpressionAdapter;
import org.apache.camel.support.processor.DelegateAsyncProcessor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An item counts for as long as its resequencer may send it. Camel sends none here, because only our clock runs. */
@Tag("camel-contract")
final class ResequencedItemsTest {

    private static final Duration TIMEOUT = Duration.ofHours(1);

    private final DefaultCamelContext context = new DefaultCamelContext();
    private final AtomicLong nanos = new AtomicLong();

    @SuppressWarnings("NullAway.Init")
    private ResequencedItems items;

    @AfterEach
    void stop() {
        context.stop();
    }

    @Test
    void anItemThatNeverComesOutIsWrittenOffAfterTheTimeout() throws Exception {
        start(Builder.body(), ResequenceDefinition::batch);
        send(1L);

        assertThat(countThroughout(TIMEOUT)).isOne();
        assertThat(countThroughout(Duration.ofSeconds(10))).isZero();
    }

    @Test
    void theThreadOfTheResequencerGetsItsTimeAfterAFreeze() throws Exception {
        start(Builder.body(), ResequenceDefinition::batch);
        send(1L);

        nanos.addAndGet(TIMEOUT.multipliedBy(2).toNanos());

        assertThat(countThroughout(Duration.ofSeconds(2))).isOne();
    }

    @Test
    void aStreamKeepsItsItemUntilItsNextRound() throws Exception {
        context.getPropertiesComponent().addInitialProperty("round", "5m");
        start(Builder.body(), steps -> {
            steps.stream().getStreamConfig().setDeliveryAttemptInterval("{{round}}");
            return steps;
        });
        send(1L);

        assertThat(countThroughout(TIMEOUT.plusMinutes(5))).isOne();
        assertThat(countThroughout(Duration.ofSeconds(10))).isZero();
    }

    @Test
    void theTimeoutOfAnItemBeginsWhenItIsInside() throws Exception {
        CompletableFuture<Long> key = new CompletableFuture<>();
        Expression slowKey = new ExpressionAdapter() {
            @Override
            public Object evaluate(Exchange item) {
                return key.join();
            }
        };
        start(slowKey, ResequenceDefinition::batch);
        CompletableFuture<?> sent = context.createProducerTemplate().asyncSendBody("direct:in", 1L);
        await().until(() -> items.count(thread -> false) == 1);
        countThroughout(TIMEOUT.multipliedBy(2));

        key.complete(1L);
        sent.join();

        assertThat(countThroughout(TIMEOUT)).isOne();
    }

    @Test
    void anItemThatTheResequencerRefusesDoesNotCount() throws Exception {
        start(Builder.header("absent"), ResequenceDefinition::batch);

        assertThat(send(1L).isFailed()).isTrue();

        assertThat(items.count(thread -> false)).isZero();
    }

    @Test
    void anItemCountsIfItsExchangeFailsAfterItIsInside() throws Exception {
        context.getCamelContextExtension()
                .addInterceptStrategy((camel, definition, step, next) -> new DelegateAsyncProcessor(step) {
                    @Override
                    public boolean process(Exchange item, AsyncCallback callback) {
                        return super.process(item, done -> {
                            item.setException(new IllegalStateException("a check after the step"));
                            callback.done(done);
                        });
                    }
                });
        start(Builder.body(), ResequenceDefinition::batch);

        assertThat(send(1L).isFailed()).isTrue();

        assertThat(items.count(thread -> false)).isOne();
    }

    private void start(Expression key, UnaryOperator<ResequenceDefinition> kind) throws Exception {
        context.disableJMX();
        RouteOutlines.of(context);
        RouteBuilder.addRoutes(
                context,
                r -> kind.apply(r.from("direct:in").routeId("sort").resequence(key))
                        .timeout(TIMEOUT.toMillis())
                        .log("sorted"));
        context.start();
        items = ResequencedItems.attachTo(
                        Objects.requireNonNull(context.getRoute("sort")), new StatelessAdvice() {}, nanos::get)
                .getFirst();
    }

    private Exchange send(Object body) {
        return context.createProducerTemplate()
                .send("direct:in", item -> item.getMessage().setBody(body));
    }

    /** Counts once a second, as a drain would, and returns the last result. */
    private int countThroughout(Duration time) {
        int count = items.count(thread -> false);
        for (long second = 0; second < time.toSeconds(); second++) {
            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
            count = items.count(thread -> false);
        }
        return count;
    }
}
