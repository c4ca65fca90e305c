// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.monitor;

import static io.camelredlock.component.Internals.locksOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.OneLockContext;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An operator can tell who holds a lock. */
final class LockHolderIT extends OneLockContext {

    @Test
    void theExceptionNamesTheOtherMemberAndKeepsTheNameOnOneLine() throws Exception {
        startRoutes(r -> r.from("direct:order").errorHandler(r.noErrorHandler()).to("redlock:any?timeout=50ms"));
        locks.heldByOther("two\nlines");

        Exception failure = locks.send("direct:order", Map.of(RedlockConstants.OVERRIDE_RESOURCE, "two\nlines"))
                .getException();

        assertThat(failure)
                .hasMessageContainingAll("member " + locks.otherId(), "[two\\nlines]")
                .isInstanceOfSatisfying(
                        LockNotAcquiredException.class,
                        refused -> assertThat(refused.holder()).contains(locks.otherId()));
    }

    @Test
    void theComponentKnowsTheRouteThatAcquiredEachLock() throws Exception {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("inner");
        startRoutes(r -> {
            r.from("direct:start").routeId("caller").to("redlock:outer").to("direct:called");
            r.from("direct:called")
                    .routeId("called")
                    .policy(policy)
                    .process(locks.journal.workUntil(workMayEnd, "work"));
        });
        var sent = locks.sendAsync("direct:start");
        await().until(() -> locks.journal.has("work begins"));

        assertThat(locksOf(locks.component()).routeOf("outer")).contains("caller");
        assertThat(locksOf(locks.component()).routeOf("inner")).contains("called");

        workMayEnd.countDown();
        sent.join();
        await().until(() -> locksOf(locks.component()).routeOf("outer").isEmpty());
    }
}
