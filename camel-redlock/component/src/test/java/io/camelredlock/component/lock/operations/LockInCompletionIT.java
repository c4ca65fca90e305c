// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.OneLockContext;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A block of {@code onCompletion} does not wait for the lock or the permit of its own route. Camel's releases give that
 * block different places among the completions.
 */
@Tag("camel-contract")
final class LockInCompletionIT extends OneLockContext {

    @ParameterizedTest
    @ValueSource(strings = {"redlock:order", "redlock:order?permits=1"})
    void theBlockGetsWhatItsRouteHasHeld(String lock) throws Exception {
        startRoutes(r -> {
            RouteDefinition route = r.from("direct:in");
            route.onCompletion().to(lock).process(locks.journal.step("receipt")).end();
            route.to(lock).process(locks.journal.step("booking"));
        });

        locks.send("direct:in");

        assertThat(locks.journal.entries()).containsExactly("booking", "receipt");
    }

    @Test
    void theBlockOfACalledRouteGetsTheLockOfItsCaller() throws Exception {
        startRoutes(r -> {
            r.from("direct:in").to("redlock:order").to("direct:book");
            RouteDefinition called = r.from("direct:book");
            called.onCompletion()
                    .to("redlock:order")
                    .process(locks.journal.step("receipt"))
                    .end();
            called.process(locks.journal.step("booking"));
        });

        locks.send("direct:in");

        assertThat(locks.journal.entries()).containsExactly("booking", "receipt");
    }
}
