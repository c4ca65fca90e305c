// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import static org.apache.camel.builder.Builder.constant;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.RedlockException;
import org.apache.camel.builder.DeadLetterChannelBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.TryDefinition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A handler that names our exception keeps a file whose first line has lost its lock, and no line is left out. */
@Tag("camel-contract")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class NamedHandlersIT extends OneItem {

    enum Place {
        CATCH_AROUND_SPLIT,
        CATCH_AROUND_CALLS,
        CATCH_IN_CALLER,
        CLAUSE_OF_CALLER,
        CLAUSE_OF_SPLIT,
        CLAUSE_OF_CHILD_BELOW_DEAD_LETTERS,
        CLAUSE_OF_CHILD_THAT_CALLS,
        CLAUSE_OF_CHILD_THAT_SPLITS,
        CLAUSE_OF_CHILD_THAT_SPLITS_CALLS
    }

    @BeforeEach
    void addRoutesWithoutHandlers() throws Exception {
        member.withShortTtl().route(TestRoutes.of(r -> {
            store(r.from("direct:store").errorHandler(r.noErrorHandler()));
            store(split(r.from("direct:split").errorHandler(r.noErrorHandler())));
        }));
        member.context.getRegistry().bind("take", journal.step("taken"));
    }

    @ParameterizedTest
    @EnumSource
    void theHandlerKeepsTheFile(Place place) throws Exception {
        member.route(TestRoutes.of(r -> addChild(place, r)));
        start(route -> {
            switch (place) {
                case CATCH_AROUND_SPLIT, CATCH_AROUND_CALLS, CATCH_IN_CALLER -> {
                    TryDefinition block = route.doTry();
                    switch (place) {
                        case CATCH_AROUND_SPLIT -> store(split(block)).end();
                        case CATCH_AROUND_CALLS ->
                            split(block).to("direct:store").end();
                        default -> block.to("direct:split");
                    }
                    block.doCatch(LeaseLostException.class).process(journal.step("named"));
                }
                case CLAUSE_OF_CALLER -> handle(route).to("direct:split");
                case CLAUSE_OF_SPLIT -> store(split(handle(route)));
                case CLAUSE_OF_CHILD_BELOW_DEAD_LETTERS ->
                    split(route.errorHandler(new DeadLetterChannelBuilder("bean:take")))
                            .to("direct:child");
                case CLAUSE_OF_CHILD_THAT_SPLITS, CLAUSE_OF_CHILD_THAT_SPLITS_CALLS ->
                    route.split(constant("only")).to("direct:child");
                default -> split(route).to("direct:child");
            }
        });

        assertThat(entriesAtEnd()).containsExactlyInAnyOrder("named", "stored 2", "stored 3", "ended well");
    }

    @Test
    void soDoesACatchAroundASplitWhoseFileHasLostTheLock() throws Exception {
        start(route -> {
            TryDefinition block = route.to("redlock:a").doTry();
            split(block).process(this::loseLockOnce).process(journal.step("stored"));
            block.doCatch(RedlockException.class).process(journal.step("named"));
        });

        assertThat(entriesAtEnd()).containsExactly("named", "ended well");
    }

    @Test
    void aHandlerForAnotherFailureLetsTheFileGoBackAtOnce() throws Exception {
        start(route -> {
            route.onException(LockNotAcquiredException.class).handled(true).to("bean:take");
            store(split(route));
        });

        assertThat(entriesAtSuccess())
                .containsExactly("ended with LeaseLostException", "stored 1", "stored 2", "stored 3", "ended well");
    }

    private void addChild(Place place, RouteBuilder routes) {
        switch (place) {
            case CLAUSE_OF_CHILD_BELOW_DEAD_LETTERS -> store(handle(routes.from("direct:child")));
            case CLAUSE_OF_CHILD_THAT_CALLS ->
                handle(routes.from("direct:child")).to("direct:store");
            case CLAUSE_OF_CHILD_THAT_SPLITS -> store(split(handle(routes.from("direct:child"))));
            case CLAUSE_OF_CHILD_THAT_SPLITS_CALLS ->
                handle(routes.from("direct:child")).to("direct:split");
            default -> {}
        }
    }

    private RouteDefinition handle(RouteDefinition route) {
        route.onException(RedlockException.class).handled(true).process(journal.step("named"));
        return route;
    }

    private static ProcessorDefinition<?> split(ProcessorDefinition<?> block) {
        return block.split(constant("1,2,3"));
    }

    private ProcessorDefinition<?> store(ProcessorDefinition<?> block) {
        return block.to("redlock:a")
                .process(this::loseLockOnce)
                .process(line -> journal.write("stored " + line.getMessage().getBody()));
    }
}
