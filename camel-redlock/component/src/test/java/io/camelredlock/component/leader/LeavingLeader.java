// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.leader;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The set-up of tests in which the leader of "orders" ends its term. Each has its own Redis, so that they can run side by side. */
@Execution(ExecutionMode.CONCURRENT)
abstract class LeavingLeader {

    final Journal journal = new Journal();
    final CountDownLatch workMayEnd = new CountDownLatch(1);
    final RedisNodes nodes = RedisNodes.start(1);
    final TestMember a = TestMember.of(nodes, "a");

    @AfterEach
    void stopMember() {
        workMayEnd.countDown();
        try (nodes) {
            a.close();
        }
    }

    void start(LambdaRouteBuilder routes) throws Exception {
        a.route(TestRoutes.of(routes)).start();
    }

    /** Ends the term in the named way. The route is that with the id "work". */
    void end(String how) throws Exception {
        switch (how) {
            case "stop" -> a.close();
            case "suspend" -> a.context.suspend();
            case "stopRoute" -> a.context.getRouteController().stopRoute("work");
            case "suspendRoute" -> a.context.getRouteController().suspendRoute("work");
            case "resign" -> new RedlockAdmin(a.context, null, "test").resign("orders");
            case "disable" -> a.peek("orders").setDisabled(true);
            default -> throw new IllegalArgumentException(how);
        }
    }

    CompletableFuture<Void> beginToEnd(String how) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        end(how);
                    } catch (Exception failed) {
                        throw new IllegalStateException(failed);
                    }
                },
                task -> new Thread(task).start());
    }

    /** Waits until the work may end. Like a call on a socket, it ignores the interrupts of Camel. */
    void hang() {
        while (workMayEnd.getCount() > 0) {
            try {
                workMayEnd.await();
            } catch (InterruptedException ignored) {
                journal.write("interrupted");
            }
        }
    }

    boolean holdsLease() {
        return a.peek("orders").fencingToken().isPresent();
    }

    void assertThatItKeepsTheLease() {
        await().pollDelay(Duration.ofMillis(500)).atMost(PATIENCE).until(() -> true);
        assertThat(holdsLease()).as("holds the lease").isTrue();
    }

    void awaitEndOfLease() {
        await("the end of the lease").atMost(PATIENCE).until(() -> !holdsLease());
    }

    void awaitEntry(String entry) {
        await(entry).atMost(PATIENCE).until(() -> journal.has(entry));
    }
}
