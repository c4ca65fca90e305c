// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.drill;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.LeaderChangeDrill.Member;
import io.camelredlock.testkit.LeaderChangeDrill.Starter;
import java.net.ConnectException;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;

/**
 * An application for the tests of the drill. Its members move items from a queue to a list, and a test can build a
 * fault into it.
 */
final class DrillBench {

    static final String POLL = "timer:poll?delay=0&period=20";

    final Queue<Integer> source = new ConcurrentLinkedQueue<>();
    final List<Integer> target = new CopyOnWriteArrayList<>();
    final List<CamelContext> contexts = new CopyOnWriteArrayList<>();
    private volatile String redis = "";
    private final Set<Thread> callers = ConcurrentHashMap.newKeySet();
    private final Consumer<RedlockClusterService> options;

    DrillBench() {
        this(service -> {});
    }

    DrillBench(Consumer<RedlockClusterService> options) {
        this.options = options;
    }

    LeaderChangeDrill drill(Starter starter) {
        return new LeaderChangeDrill(
                nodes -> {
                    redis = nodes;
                    return starter.start(nodes);
                },
                item -> {
                    callers.add(Thread.currentThread());
                    source.add(item);
                },
                () -> {
                    callers.add(Thread.currentThread());
                    return target;
                });
    }

    Member sound(String nodes) throws Exception {
        return member(nodes, routes -> routes.from("master:items:" + POLL).process(exchange -> moveAll()));
    }

    Member member(String nodes, LambdaRouteBuilder routes) throws Exception {
        TestMember member = TestMember.of(nodes, "member-" + contexts.size());
        options.accept(member.service);
        contexts.add(member.context);
        RouteBuilder.addRoutes(member.context, routes);
        return new Member(member.start().context);
    }

    void moveAll() {
        for (Integer item = source.poll(); item != null; item = source.poll()) {
            target.add(item);
        }
    }

    void assertNothingRuns() {
        assertThat(contexts).isNotEmpty().allMatch(CamelContext::isStopped);
        callers.remove(Thread.currentThread());
        await("the end of the drill's threads")
                .atMost(PATIENCE)
                .until(() -> callers.stream().noneMatch(Thread::isAlive));
        assertClosed(redis);
    }

    static void assertClosed(String node) {
        String[] address = node.split(":", -1);
        assertThatThrownBy(() -> new Socket(address[0], Integer.parseInt(address[1])).close())
                .isInstanceOf(ConnectException.class);
    }
}
