// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;

/** A way in which a route passes an exchange on to the next one. */
@SuppressWarnings("ImmutableEnumChecker") // The links are lambdas without state.
enum Shape {
    DIRECT("`direct:`", (r, from, next) -> from.to(next)),
    SEDA("`seda:`", (r, from, next) -> {
        from.to(queue(next));
        r.from(queue(next)).to(next);
    }),
    THREADS("`threads`", (r, from, next) -> from.threads(5).to(next)),
    SPLIT("`split`", (r, from, next) -> from.split(r.body()).to(next)),
    PARALLEL_SPLIT(
            "parallel `split`",
            (r, from, next) -> from.split(r.body()).parallelProcessing().to(next)),
    SHARED_SPLIT(
            "`split` with `shareUnitOfWork`",
            (r, from, next) -> from.split(r.body()).shareUnitOfWork().to(next)),
    STOPPING_SPLIT(
            "`split` with `stopOnException`",
            (r, from, next) -> from.split(r.body()).stopOnException().to(next)),
    MULTICAST("`multicast`", (r, from, next) -> from.multicast().to(next)),
    SHARED_MULTICAST(
            "parallel `multicast` with `shareUnitOfWork`",
            (r, from, next) ->
                    from.multicast().parallelProcessing().shareUnitOfWork().to(next)),
    RECIPIENT_LIST("`recipientList`", (r, from, next) -> from.recipientList(r.constant(next))),
    AGGREGATE(
            "`aggregate`",
            (r, from, next) -> from.aggregate(r.header(Ledger.NAME), AggregationStrategies.useLatest())
                    .completionSize(1)
                    .parallelProcessing()
                    .to(next)),
    ENRICH("`enrich`", (r, from, next) -> from.enrich(next)),
    LOOP("`loop`", (r, from, next) -> from.loop(1).to(next)),
    WIRE_TAP("`wireTap`", (r, from, next) -> from.wireTap(next)),
    CIRCUIT_BREAKER("`circuitBreaker`", (r, from, next) -> from.circuitBreaker().to(next)),
    KAMELET("a Kamelet", (r, from, next) -> {
        String template = next.substring("direct:".length());
        r.routeTemplate(template).from("kamelet:source").to(next);
        from.to("kamelet:" + template);
    }),
    POLL_ENRICH(
            "`pollEnrich`",
            (r, from, next) ->
                    from.pollEnrich("seda:empty", 0, (own, polled) -> own).to(next)),
    RETRIED_TRANSACTION("a `split` in a transaction, with redelivery", (r, from, next) -> {
        from.errorHandler(r.defaultErrorHandler().maximumRedeliveries(1).redeliveryDelay(0))
                .to(next + "-batch");
        r.from(next + "-batch")
                .errorHandler(r.noErrorHandler())
                .transacted()
                .split(r.body())
                .to(next);
    }),
    ON_COMPLETION(
            "`onCompletion`",
            (r, from, next) -> from.onCompletion().to(next).end().setHeader("passed", r.constant(true))),
    TRANSACTED("`transacted` with JDBC", (r, from, next) -> from.transacted().to(next)),
    DO_TRY("`doTry`", (r, from, next) -> from.doTry().to(next).doFinally().setHeader("tried", r.constant(true))),
    ON_EXCEPTION(
            "`onException`",
            (r, from, next) -> from.onException(Exception.class)
                    .handled(true)
                    .setHeader("failed", r.constant(true))
                    .end()
                    .to(next)),
    REDELIVERY(
            "redelivery",
            (r, from, next) -> from.errorHandler(
                            r.defaultErrorHandler().maximumRedeliveries(1).redeliveryDelay(0))
                    .to(next)),
    DEAD_LETTER(
            "dead letters to `direct:`",
            (r, from, next) ->
                    from.errorHandler(r.deadLetterChannel("direct:dead")).to(next)),
    QUEUED_DEAD_LETTER(
            "dead letters to `seda:`",
            (r, from, next) ->
                    from.errorHandler(r.deadLetterChannel("seda:dead")).to(next));

    final String title;
    final Link link;

    Shape(String title, Link link) {
        this.title = title;
        this.link = link;
    }

    private static String queue(String next) {
        return next.replace("direct:", "seda:") + "?concurrentConsumers=5";
    }

    /** Whether the work goes on after a feature around this shape has ended, as the manual says. */
    boolean escapes(Feature feature) {
        return this == WIRE_TAP
                || this == ON_COMPLETION
                || this == AGGREGATE
                || (this == SEDA && feature == Feature.POLICY);
    }

    /** Completes a route so that it leads to the next endpoint. */
    @FunctionalInterface
    interface Link {
        void add(RouteBuilder routes, RouteDefinition from, String next);
    }
}
