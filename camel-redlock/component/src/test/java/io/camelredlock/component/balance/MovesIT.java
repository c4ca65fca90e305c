// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.balance;

import static io.camelredlock.component.Internals.electionOf;
import static io.camelredlock.component.fixture.TestMember.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import org.apache.camel.Processor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which namespace moves when a member joins. */
@Tag("slow")
final class MovesIT extends TwoMembers {

    @Test
    void anIdleNamespaceMovesBeforeABusyOne() throws Exception {
        balancing(a, journal.workUntil(workMayEnd, "a")).start();
        await().atMost(SOON).until(() -> journal.has("a begins") && a.service.isLeader("export"));

        balancing(b, journal.step("b")).start();

        await().atMost(SOON.multipliedBy(2))
                .until(() -> !a.service.isLeader("export") || !a.service.isLeader("billing"));
        assertThat(a.service.isLeader("billing")).isTrue();
        TestMember.awaitLeader(b.peek("export"));
    }

    @Test
    void aMoveThatDoesNotDrainIsCalledOffAndTriedAgain() throws Exception {
        a.context.getShutdownStrategy().setTimeout(1);
        a.service.setBalance(true);
        a.service.setWeight(0);
        a.route(TestRoutes.of(r -> r.from("master:orders:timer:work?delay=0&repeatCount=1")
                        .process(journal.workUntil(workMayEnd, "a"))
                        .process(journal.step("next step"))))
                .start();
        await().atMost(SOON).until(() -> journal.has("a begins"));
        b.service.setBalance(true);
        b.route(ticking("b")).start();

        await("gained, given up and kept")
                .atMost(SOON.multipliedBy(2))
                .until(() -> electionOf(a.peek("orders")).report().transitions() >= 3);
        workMayEnd.countDown();

        await().atMost(SOON.multipliedBy(3)).until(() -> journal.has("b"));
        assertThat(journal.entries()).startsWith("a begins", "a ends", "next step");
    }

    private static TestMember balancing(TestMember member, Processor billing) throws Exception {
        member.service.setBalance(true);
        return member.route(TestRoutes.master("billing", "billing", billing))
                .route(TestRoutes.of(
                        r -> r.from("master:export:timer:export?delay=3600000").stop()));
    }
}
