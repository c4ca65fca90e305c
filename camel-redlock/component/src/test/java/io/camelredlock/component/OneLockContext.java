// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.provider.Arguments;

/** The set-up of tests with locks in routes: three nodes per class, and a context that the test starts. */
@ExtendWith(RedisNodesExtension.class)
abstract class OneLockContext {

    /** Ends blocked work, at the end of the test at the latest. */
    final CountDownLatch workMayEnd = new CountDownLatch(1);

    LockContext locks;

    @BeforeEach
    void createLockContext(RedisNodes nodes) {
        locks = new LockContext(nodes);
    }

    @AfterEach
    void closeLockContext() {
        workMayEnd.countDown();
        locks.close();
    }

    void startRoutes(Consumer<RouteBuilder> routes) throws Exception {
        locks.start(TestRoutes.of(routes::accept));
    }

    static Arguments row(String name, Consumer<RouteBuilder> route) {
        return Arguments.of(name, route);
    }
}
