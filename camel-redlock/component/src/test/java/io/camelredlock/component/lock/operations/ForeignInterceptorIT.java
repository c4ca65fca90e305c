// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.fixture.OneLockContext;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.support.processor.DelegateAsyncProcessor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Another interceptor changes nothing. The matrix of shapes checks the same with more routes. */
@Tag("camel-contract")
@Tag("slow")
final class ForeignInterceptorIT extends OneLockContext {

    private final String name = UUID.randomUUID().toString();

    static Stream<Arguments> interceptors() {
        return Stream.of(
                row("intercept()", r -> r.intercept().process(exchange -> {})),
                row(
                        "one that changes the thread",
                        r -> r.intercept().delay(1).asyncDelayed().end()),
                row(
                        "a strategy",
                        r -> r.getContext()
                                .getCamelContextExtension()
                                .addInterceptStrategy(
                                        (context, definition, step, plain) -> new DelegateAsyncProcessor(step))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("interceptors")
    void partsReenterAndFailuresFreeTheirLeases(String kind, Consumer<RouteBuilder> interceptor) throws Exception {
        startRoutes(interceptor.andThen(r -> {
            r.from("direct:split")
                    .split(r.constant(List.of(1, 2)))
                    .shareUnitOfWork()
                    .to("direct:lock");
            r.from("direct:loop").loop(2).copy().to("direct:lock");
            r.from("direct:lock").to("redlock:" + name);
            r.from("direct:step").to("direct:lock").process(exchange -> fail());
            r.from("direct:enrich").to("direct:lock").enrich("log:lookup", (whole, part) -> fail());
            r.from("direct:retry")
                    .loop(2)
                    .doTry()
                    .to("direct:key")
                    .doCatch(IOException.class)
                    .log("caught");
            r.from("direct:key")
                    .errorHandler(r.noErrorHandler())
                    .idempotentConsumer(r.constant(name), new RedlockIdempotentRepository("orders"))
                    .process(locks.journal.step("attempt"))
                    .throwException(new IOException("a fault"));
        }));

        assertThat(failureOf("split")).isNull();
        assertThat(failureOf("loop")).isNull();
        assertThat(failureOf("step")).hasRootCauseInstanceOf(LinkageError.class);
        assertThat(failureOf("enrich")).hasRootCauseInstanceOf(LinkageError.class);
        assertThat(failureOf("retry")).isNull();
        assertThat(locks.journal.entries()).containsExactly("attempt", "attempt");
        locks.awaitFree(name);
    }

    @Test
    void anErrorOfTheInterceptorItselfFreesTheLock() throws Exception {
        locks.context
                .getCamelContextExtension()
                .addInterceptStrategy((context, definition, step, plain) ->
                        definition.getShortName().equals("log") ? exchange -> fail() : step);
        startRoutes(r -> r.from("direct:in").to("redlock:" + name).log("never"));

        assertThat(failureOf("in")).hasRootCauseInstanceOf(LinkageError.class);
        locks.awaitFree(name);
    }

    private Exception failureOf(String route) throws Exception {
        return locks.sendAsync("direct:" + route)
                .get(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .getException();
    }

    private static Exchange fail() {
        throw new LinkageError("a fault");
    }
}
