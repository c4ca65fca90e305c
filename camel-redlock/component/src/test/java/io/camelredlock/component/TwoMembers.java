// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.concurrent.CountDownLatch;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/** The set-up of tests with two members, which the test starts, and their journal. */
@ExtendWith(RedisNodesExtension.class)
abstract class TwoMembers {

    final Journal journal = new Journal();

    /** Ends blocked work, at the end of the test at the latest. */
    final CountDownLatch workMayEnd = new CountDownLatch(1);

    TestMember a;
    TestMember b;

    @BeforeEach
    void createMembers(RedisNodes nodes) {
        a = TestMember.of(nodes, "a");
        b = TestMember.of(nodes, "b");
    }

    @AfterEach
    void stopMembers() {
        workMayEnd.countDown();
        b.close();
        a.close();
    }

    /** A master route of "orders" that writes the name to the journal. */
    RouteBuilder ticking(String who) {
        return TestRoutes.master("orders", "work", journal.step(who));
    }

    /** The same route with a ClusteredRoutePolicy. */
    RouteBuilder underPolicy(String who) {
        return TestRoutes.clustered(journal.step(who));
    }
}
