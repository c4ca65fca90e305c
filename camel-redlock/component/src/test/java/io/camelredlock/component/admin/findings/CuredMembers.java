// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Exchange;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.junit.jupiter.api.AfterEach;

/** The set-up of tests that run a route with a finding, or the same route after its cure. Each has its own Redis. */
abstract class CuredMembers extends LeavingLeader {

    final TestMember b = TestMember.of(nodes, "b");

    @AfterEach
    void stopSuccessor() {
        workMayEnd.countDown();
        b.close();
    }

    /** Starts both members, with a as the leader of "orders". */
    void startBoth(LambdaRouteBuilder routes) throws Exception {
        start(routes);
        awaitLead(a);
        b.route(TestRoutes.of(routes)).start();
    }

    static void awaitLead(TestMember member) {
        await("the lead").until(() -> member.service.isLeader("orders"));
    }

    /** Asserts that a cured member has no finding, and that any other has this one. */
    void assertFinding(boolean isCured, String finding) {
        assertThat(Findings.of(a.context)).isEqualTo(isCured ? List.of() : List.of(finding));
    }

    /** A step that writes the body to the journal. */
    void store(Exchange exchange) {
        journal.write(exchange.getMessage().getBody(String.class));
    }

    /** A step that stores the items of a group. */
    void storeAll(Exchange group) {
        List<?> items = group.getMessage().getBody(List.class);
        items.forEach(item -> journal.write(String.valueOf(item)));
    }

    /**
     * Ends the term of a amid the step {@link Journal#workUntil} of "work", and lets that step end only after a while.
     */
    void endAmidWork(String how) throws Exception {
        awaitEntry("work begins");
        CompletableFuture<Void> end = beginToEnd(how);
        await().pollDelay(Duration.ofSeconds(3)).until(() -> true);
        assertThat(holdsLease()).as("holds the lease").isTrue();
        workMayEnd.countDown();
        end.get();
        awaitEndOfLease();
    }
}
