// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import static org.apache.camel.builder.Builder.constant;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.RedlockClosedException;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.camel.Processor;
import org.apache.camel.builder.DeadLetterChannelBuilder;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Artemis drops a message after ten deliveries. The bean "book" meets a lock failure in the first six. */
@Tag("camel-contract")
@Tag("slow")
class LateDeliveriesIT extends OneItem {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private static final String TAKE = "bean:take";
    private static final String BOOK = "bean:book";

    private final String queue = "jms:" + UUID.randomUUID();

    @BeforeEach
    void addBeans() throws Exception {
        member.context.addComponent("jms", BROKER.transacted());
        member.context.getRegistry().bind("take", journal.step("taken"));
        member.context.getRegistry().bind("book", (Processor) item -> {
            journal.write("tried");
            if (journal.count("tried") <= 6) {
                throw new RedlockClosedException();
            }
            journal.write("booked");
        });
        member.route(TestRoutes.of(r -> {
            r.from("direct:take").to(TAKE);
            r.from("direct:log").log("Failed");
            r.from("direct:guarded").errorHandler(r.deadLetterChannel(TAKE)).to(BOOK);
            r.from("direct:closed").throwException(new RedlockClosedException());
        }));
    }

    static Stream<Named<Consumer<RouteDefinition>>> storing() {
        return Stream.of(
                Named.of(
                        "dead letters",
                        route -> deadLetters(route, "direct:take").to(BOOK)),
                Named.of("dead letters of a called route", route -> lock(route).to("direct:guarded")),
                Named.of(
                        "dead letters of a part",
                        route -> deadLetters(route, TAKE).split(constant("1")).to(BOOK)),
                Named.of(
                        "dead letters of a recipient",
                        route -> deadLetters(route, TAKE).recipientList(constant(BOOK))),
                Named.of("onException", route -> {
                    route.onException(Exception.class)
                            .handled(true)
                            .log("Failed")
                            .to("direct:take");
                    lock(route).to(BOOK);
                }),
                Named.of(
                        "doCatch",
                        route -> lock(route)
                                .doTry()
                                .to(BOOK)
                                .doCatch(Exception.class)
                                .to("direct:take")),
                Named.of(
                        "fallback",
                        route -> lock(route)
                                .circuitBreaker()
                                .to(BOOK)
                                .onFallback()
                                .to(TAKE)));
    }

    @ParameterizedTest
    @MethodSource("storing")
    void aHandlerThatStoresGetsTheFourthDelivery(Consumer<RouteDefinition> steps) throws Exception {
        assertThat(entriesOfMessage(steps))
                .contains("taken")
                .containsOnlyOnce("ended well")
                .doesNotContain("booked");
        assertThat(journal.count("tried")).isEqualTo(4);
    }

    static Stream<Named<Consumer<RouteDefinition>>> dropping() {
        return Stream.of(
                Named.of(
                        "dead letters in the log",
                        route -> deadLetters(route, "log:dead").to(BOOK)),
                Named.of(
                        "dead letters for a route that logs",
                        route -> deadLetters(route, "direct:log").to(BOOK)),
                Named.of(
                        "dead letters of a part whose split stops",
                        route -> deadLetters(route, TAKE)
                                .split(constant("1,2"))
                                .stopOnException()
                                .to(BOOK)),
                Named.of("an onException that logs, before dead letters", route -> {
                    route.onException(Exception.class).handled(true).log("Failed");
                    deadLetters(route, TAKE).to(BOOK);
                }),
                Named.of("an onException that goes on without the lock", route -> {
                    route.onException(Exception.class).continued(true).to(TAKE);
                    lock(route).to(BOOK);
                }));
    }

    static Stream<Named<Consumer<RouteDefinition>>> droppingBlocks() {
        return Stream.of(
                Named.of(
                        "dead letters behind a doCatch that logs",
                        route -> deadLetters(route, TAKE)
                                .doTry()
                                .to(BOOK)
                                .doCatch(Exception.class)
                                .log("Failed")),
                Named.of(
                        "a fallback that logs",
                        route -> lock(route)
                                .circuitBreaker()
                                .to(BOOK)
                                .onFallback()
                                .log("Failed")),
                Named.of(
                        "a doCatch that sets the body",
                        route -> lock(route)
                                .doTry()
                                .to(BOOK)
                                .doCatch(Exception.class)
                                .setBody(constant("failed"))),
                Named.of(
                        "dead letters that meet a lock failure too",
                        route -> deadLetters(route, "direct:closed").to(BOOK)));
    }

    @ParameterizedTest
    @MethodSource({"dropping", "droppingBlocks"})
    void eachDeliveryPassesAHandlerThatWouldDropIt(Consumer<RouteDefinition> steps) throws Exception {
        assertThat(entriesOfMessage(steps)).contains("booked");
    }

    private List<String> entriesOfMessage(Consumer<RouteDefinition> steps) throws Exception {
        start(queue, steps);
        member.context.createProducerTemplate().sendBody(queue, "order");
        // The broker may also count no message while it takes a failed one back.
        await().until(() -> journal.has("ended well") && BROKER.messageCount(queue.substring("jms:".length())) == 0);
        return journal.entries();
    }

    private static RouteDefinition deadLetters(RouteDefinition route, String uri) {
        return lock(route.errorHandler(new DeadLetterChannelBuilder(uri)));
    }

    private static RouteDefinition lock(RouteDefinition route) {
        return route.to("redlock:a");
    }
}
