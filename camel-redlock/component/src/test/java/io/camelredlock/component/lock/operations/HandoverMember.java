// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.camel.Exchange;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.junit.jupiter.api.AfterEach;

/** A member with default options on servers of its own, so that tests can break them side by side. */
@SuppressWarnings("NullAway.Init") // each test calls start
abstract class HandoverMember {

    static final String HEADER = "redlock-handover";

    final Queue<Exchange> finished = new ConcurrentLinkedQueue<>();
    RedisNodes nodes;
    LockContext member;

    void start(RedisNodes.Builder servers, LambdaRouteBuilder routes) throws Exception {
        nodes = servers.start();
        member = new LockContext(nodes);
        member.start(TestRoutes.of(r -> {
            r.errorHandler(r.defaultErrorHandler().logExhausted(false));
            routes.accept(r);
        }));
        LockContext.awaitAllNodes(member.component().redlock());
    }

    String handedOver(String... names) {
        return member.heldByOther(names).handover(Duration.ofSeconds(10));
    }

    /** Returns the string of a message that comes again after its first attempt has failed. */
    String spent(String... names) {
        String text = handedOver(names);
        member.component().redlock().adopt(text).release();
        member.awaitFree(names[0]);
        return text;
    }

    Exchange awaitFinished() {
        await().until(() -> !finished.isEmpty());
        return finished.remove();
    }

    @AfterEach
    void stop() {
        member.close();
        nodes.close();
    }
}
