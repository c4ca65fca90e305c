// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import static io.camelredlock.component.shapes.Shape.Trait.DETACHED;
import static io.camelredlock.component.shapes.Shape.Trait.OWN_UNIT_OF_WORK;
import static io.camelredlock.component.shapes.Shape.Trait.PARALLEL;
import static io.camelredlock.component.shapes.Shape.Trait.PARTS;
import static io.camelredlock.component.shapes.Shape.Trait.SHARED_UNIT_OF_WORK;
import static io.camelredlock.component.shapes.Shape.Trait.STOPS_EARLY;
import static io.camelredlock.component.shapes.Shape.Trait.TRANSACTION;

import java.util.Set;
import org.apache.camel.Exchange;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.model.SplitDefinition;

/** A way in which a route passes an exchange on to the next one. */
@SuppressWarnings("ImmutableEnumChecker") // The links are lambdas without state.
enum Shape {
    DIRECT("`direct:`", j -> j.from().to(j.next())),
    SEDA("`seda:`", j -> j.from().to(j.detached("seda"))),
    THREADS("`threads`", j -> j.from().threads(2).to(j.next())),
    SPLIT("`split`", j -> eachPart(j, split(j)), PARTS, OWN_UNIT_OF_WORK),
    PARALLEL_SPLIT("parallel `split`", j -> eachPart(j, split(j).parallelProcessing()), PARTS, PARALLEL),
    SHARED_SPLIT(
            "`split` with `shareUnitOfWork`", j -> eachPart(j, split(j).shareUnitOfWork()), PARTS, SHARED_UNIT_OF_WORK),
    STOPPING_SPLIT(
            "`split` with `stopOnException`",
            j -> eachPart(j, split(j).stopOnException()),
            PARTS,
            OWN_UNIT_OF_WORK,
            STOPS_EARLY),
    MULTICAST("`multicast`", j -> j.from().multicast().to(j.parts()), PARTS, OWN_UNIT_OF_WORK),
    PARALLEL_MULTICAST(
            "parallel `multicast`",
            j -> j.from().multicast().parallelProcessing().to(j.parts()),
            PARTS,
            PARALLEL),
    SHARED_MULTICAST(
            "`multicast` with `shareUnitOfWork`",
            j -> j.from().multicast().shareUnitOfWork().to(j.parts()),
            PARTS,
            SHARED_UNIT_OF_WORK),
    PARALLEL_SHARED_MULTICAST(
            "parallel `multicast` with `shareUnitOfWork`",
            j -> j.from().multicast().parallelProcessing().shareUnitOfWork().to(j.parts()),
            PARTS,
            PARALLEL,
            SHARED_UNIT_OF_WORK),
    STOPPING_MULTICAST(
            "`multicast` with `stopOnException`",
            j -> j.from().multicast().stopOnException().to(j.parts()),
            PARTS,
            OWN_UNIT_OF_WORK,
            STOPS_EARLY),
    RECIPIENT_LIST(
            "`recipientList`",
            j -> j.from().recipientList(j.r().constant(String.join(",", j.parts()))),
            PARTS,
            OWN_UNIT_OF_WORK),
    AGGREGATE(
            "`aggregate`",
            j -> {
                String group = j.detached("direct");
                j.from()
                        .split(j.r().constant(ShapeCase.PARTS))
                        .aggregate(j.r().header(Ledger.DELIVERY), AggregationStrategies.useLatest())
                        .completionSize(ShapeCase.PARTS.size())
                        .parallelProcessing()
                        .to(group);
            },
            DETACHED),
    ENRICH("`enrich`", j -> j.from().enrich(j.next()), OWN_UNIT_OF_WORK),
    POLL_ENRICH("`pollEnrich`", j -> {
        String queue = "seda:" + j.id() + "-resource";
        j.from()
                .wireTap(queue)
                .end()
                .pollEnrich(queue, 60_000, (own, polled) -> own)
                .to(j.next());
    }),
    LOOP(
            "`loop`",
            j -> j.from()
                    .loop(ShapeCase.PARTS.size())
                    .setHeader(Ledger.PART, j.r().exchangeProperty(Exchange.LOOP_INDEX))
                    .to(j.next()),
            PARTS,
            SHARED_UNIT_OF_WORK,
            STOPS_EARLY),
    WIRE_TAP("`wireTap`", j -> j.from().wireTap(j.detached("direct")), DETACHED),
    CIRCUIT_BREAKER("`circuitBreaker`", j -> j.from().circuitBreaker().to(j.next()), OWN_UNIT_OF_WORK),
    KAMELET(
            "a Kamelet",
            j -> {
                j.r().routeTemplate(j.id()).from("kamelet:source").to(j.next());
                j.from().to("kamelet:" + j.id());
            },
            OWN_UNIT_OF_WORK),
    JDBC_TRANSACTED("`transacted` with JDBC", j -> transacted(j, Effects.JDBC), TRANSACTION),
    JMS_TRANSACTED("`transacted` with JMS", j -> transacted(j, Effects.JMS), TRANSACTION),
    JMS_CONSUMER(
            "a transacted JMS consumer",
            j -> {
                String queue = j.id() + "-" + j.member();
                j.from().process(j.ledger()::detach).to("plain:" + queue);
                j.r().from("jms:" + queue)
                        .routeId(j.id() + "-consumer")
                        .process(j.ledger()::rejoinAtCommit)
                        .to(j.next())
                        .process(j.ledger()::beforeCommit);
            },
            TRANSACTION,
            DETACHED),
    DO_TRY(
            "`doTry`",
            j -> j.from().doTry().to(j.next()).doCatch(Exception.class).setHeader("failed", j.r().constant(true))),
    ON_EXCEPTION(
            "`onException`",
            j -> j.from()
                    .onException(Exception.class)
                    .handled(true)
                    .setHeader("failed", j.r().constant(true))
                    .end()
                    .to(j.next())),
    REDELIVERY(
            "redelivery",
            j -> j.from()
                    .errorHandler(
                            j.r().defaultErrorHandler().maximumRedeliveries(1).redeliveryDelay(0))
                    .to(j.next())),
    DEAD_LETTER(
            "dead letters to `direct:`",
            j -> j.from().errorHandler(j.r().deadLetterChannel("direct:dead")).to(j.next())),
    QUEUED_DEAD_LETTER(
            "dead letters to `seda:`",
            j -> j.from().errorHandler(j.r().deadLetterChannel("seda:dead")).to(j.next())),
    ON_COMPLETION(
            "`onCompletion`",
            j -> j.from().onCompletion().to(j.detached("direct")).end().log("done"),
            DETACHED);

    /** The referee judges a shape by these traits. */
    enum Trait {
        /** It makes several parts. */
        PARTS,
        PARALLEL,
        /** It continues on the same thread with a copy that completes on its own. */
        OWN_UNIT_OF_WORK,
        /** Its parts complete together. */
        SHARED_UNIT_OF_WORK,
        /** A part that ends its route also keeps the later parts from running. */
        STOPS_EARLY,
        TRANSACTION,
        /** The work goes on after the original exchange has ended, and takes none of its locks along. */
        DETACHED
    }

    final String title;
    final Joint.Link link;
    private final Set<Trait> traits;

    Shape(String title, Joint.Link link, Trait... traits) {
        this.title = title;
        this.link = link;
        this.traits = Set.of(traits);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Whether the work goes on after a feature around this shape has ended, as the manual says. */
    boolean escapes(Feature feature) {
        return has(DETACHED) || (this == SEDA && (feature == Feature.POLICY || feature == Feature.MASTER));
    }

    static void transacted(Joint j, String policy) {
        j.from().transacted(policy).to(j.next()).process(j.ledger()::beforeCommit);
    }

    private static SplitDefinition split(Joint j) {
        return j.from().split(j.r().constant(ShapeCase.PARTS));
    }

    private static void eachPart(Joint j, SplitDefinition split) {
        split.setHeader(Ledger.PART, j.r().body()).to(j.next());
    }
}
