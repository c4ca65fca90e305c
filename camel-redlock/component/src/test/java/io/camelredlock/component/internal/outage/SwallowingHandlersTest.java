// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import static io.camelredlock.component.fixture.OneLockContext.row;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.WithoutRedis;
import io.camelredlock.component.internal.outline.RouteOutline;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.Predicate;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Compares what the start expects of a handler with what Camel then does to a failure. */
@Tag("camel-contract")
final class SwallowingHandlersTest extends WithoutRedis {

    static Stream<Arguments> handlers() {
        Predicate printsFalse = new Predicate() {
            @Override
            public boolean matches(Exchange exchange) {
                return true;
            }

            @Override
            public String toString() {
                return "false";
            }
        };
        return Stream.of(
                row("false", r -> r.onException(Exception.class).handled(false)),
                row("true", r -> r.onException(Exception.class).handled(true)),
                row("constant", r -> r.onException(Exception.class).handled((Predicate) r.constant(false))),
                row("simple", r -> r.onException(Exception.class).handled((Predicate) r.simple("false"))),
                row("own predicate", r -> r.onException(Exception.class).handled(printsFalse)),
                row("not continued", r -> r.onException(Exception.class).continued(false)),
                row("continued", r -> r.onException(Exception.class).continued(true)),
                row("dead letters", r -> r.errorHandler(r.deadLetterChannel("log:dead"))),
                row(
                        "of the context",
                        r -> r.getContext()
                                .getCamelContextExtension()
                                .setErrorHandlerFactory(r.deadLetterChannel("log:dead"))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("handlers")
    void aHandlerIsFoundIfItEndsTheFailure(String name, Consumer<RouteBuilder> handler) throws Exception {
        assertAgreesWithCamel(outlineOf(handler.andThen(r -> r.from("direct:in").throwException(new IOException()))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("handlers")
    void aHandlerInATransactionIsFoundIfItEndsTheFailure(String name, Consumer<RouteBuilder> handler) throws Exception {
        context.getRegistry()
                .bind("manager", new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));

        assertAgreesWithCamel(
                outlineOf(handler.andThen(r -> r.from("direct:in").transacted().throwException(new IOException()))));
    }

    private void assertAgreesWithCamel(RouteOutline outline) {
        Exchange sent = context.createProducerTemplate().send("direct:in", exchange -> {});

        assertThat(new SwallowingHandlers(IOException.class, any -> true).of(outline.root(), any -> true))
                .hasSize(sent.isFailed() ? 0 : 1);
    }
}
