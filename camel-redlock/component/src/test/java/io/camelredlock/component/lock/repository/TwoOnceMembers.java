// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Journal;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/** The set-up of tests of the idempotent repository: three nodes per class, and two members that the test starts. */
@ExtendWith(RedisNodesExtension.class)
abstract class TwoOnceMembers {

    final Journal journal = new Journal();

    /** Ends blocked work, at the end of the test at the latest. */
    final CountDownLatch workMayEnd = new CountDownLatch(1);

    RedisNodes nodes;
    OnceMember a;
    OnceMember b;

    @BeforeEach
    void createMembers(RedisNodes redis) {
        nodes = redis;
        a = new OnceMember(nodes.addresses());
        b = new OnceMember(nodes.addresses());
    }

    @AfterEach
    void closeMembers() {
        workMayEnd.countDown();
        a.close();
        b.close();
    }

    void startBoth(LambdaRouteBuilder routes) throws Exception {
        a.start(routes);
        b.start(routes);
    }

    void awaitNoLeases() {
        soon().untilAsserted(() -> assertThat(OnceMember.leasesOn(nodes)).isEmpty());
    }

    /** A thread waits once for each round trip, if the answer takes a while. */
    static long waitsOfThisThread() {
        return ManagementFactory.getThreadMXBean()
                .getThreadInfo(Thread.currentThread().threadId())
                .getWaitedCount();
    }

    static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(20)).atMost(PATIENCE);
    }
}
