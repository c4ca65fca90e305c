// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.Internals;
import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Takeover;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.util.function.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a new leader skips the second that it waits before it starts a consumer, and when it keeps it. */
@Tag("slow")
@Tag("camel-contract")
@Execution(ExecutionMode.CONCURRENT)
final class QuickHandOverIT {

    private static final Duration SECOND = Duration.ofSeconds(1);

    /** Each start of a consumer adds its time. */
    private final BlockingQueue<Long> starts = new LinkedBlockingQueue<>();

    private final List<AutoCloseable> opened = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (int at = opened.size() - 1; at >= 0; at--) {
            opened.get(at).close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anOrderlyHandOverSkipsIt(int count) throws Exception {
        RedisNodes nodes = start(count);
        TestMember a = member(nodes, "a").start();
        nextStart();

        awaitQuickHandOver(a, member(nodes, "b").start());
    }

    @Test
    void aContextThatHasJustStartedKeepsIt() throws Exception {
        TestMember a = member(start(1), "a").addService();
        a.context.addStartupListener((context, isStarted) ->
                await().pollDelay(SECOND.multipliedBy(2)).until(() -> true));

        assertThat(fromElectionToStart(a, a::start)).isGreaterThanOrEqualTo(SECOND);
    }

    @Test
    void aRouteThatHasJustStartedKeepsIt() throws Exception {
        RedisNodes nodes = start(1);
        TestMember a = member(nodes, "a").start();
        nextStart();
        TestMember leader = awaitQuickHandOver(a, member(nodes, "b").start());
        long before = System.nanoTime();

        leader.route(route("added"));

        assertThat(Duration.ofNanos(nextStart() - before)).isGreaterThanOrEqualTo(SECOND);
    }

    @Test
    void theSuccessorOfALeaderThatDidNotReleaseKeepsIt() throws Exception {
        RedisNodes nodes = start(1);
        TestMember a = member(nodes, "a").withShortTtl().start();
        nextStart();
        TestMember b = member(nodes, "b").withShortTtl().start();

        assertThat(fromElectionToStart(b, Internals.electionOf(a.peek("orders"))::abandon))
                .isGreaterThanOrEqualTo(SECOND);
    }

    /** The successor's release erases the record of the unreleased grant, so the third member cannot know of it. */
    @Test
    void aSuccessorThatStepsDownAtOnceDoesNotShortenIt() throws Exception {
        RedisNodes nodes = start(1);
        TestMember a = member(nodes, "a").withShortTtl().start();
        nextStart();
        TestMember b = member(nodes, "b").withShortTtl().start();
        TestMember c = member(nodes, "c").withShortTtl().start();
        c.peek("orders").setDisabled(true);
        long[] followed = {System.nanoTime()};

        Internals.electionOf(a.peek("orders")).abandon();
        await().pollInterval(Duration.ofMillis(10)).until(() -> leadsOrNote(b, followed));
        c.peek("orders").setDisabled(false);
        b.peek("orders").setDisabled(true);

        assertThat(Duration.ofNanos(nextStart() - followed[0])).isGreaterThanOrEqualTo(SECOND);
    }

    @Test
    void aLeaderAfterATakeoverWaitKeepsIt() throws Exception {
        RedisNodes nodes = start(1);
        TestMember a = member(nodes, "a").withShortTtl();
        a.service.setTakeover(Takeover.GUARDED); // With a roll call, a flush would cause no wait.
        a.start();
        nextStart();

        Duration idle = fromElectionToStart(a, () -> {
            nodes.get(0).flush();
            await().until(() -> !a.service.isLeader("orders"));
        });

        assertThat(idle).isGreaterThanOrEqualTo(SECOND);
    }

    /** Quartz fires a new trigger for the present second, which the earlier leader may have served. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "quartz:job?cron=*+*+*+*+*+?",
                "cron:job?schedule=*+*+*+*+*+?",
                "scheduler:job?scheduler=quartz&scheduler.cron=*+*+*+*+*+?"
            })
    void aCronScheduleKeepsIt(String source) throws Exception {
        assertEachTermKeepsIt(alone(source).start());
    }

    /** Such a listener may load what the route needs. */
    @Test
    void aListenerOfTheApplicationKeepsIt() throws Exception {
        TestMember a = alone("timer:job").start();
        a.peek("orders").addEventListener((CamelClusterEventListener.Leadership) (view, leader) -> {});

        assertEachTermKeepsIt(a);
    }

    @Test
    void aRouteThatHearsOfTheLeadershipKeepsIt() throws Exception {
        assertEachTermKeepsIt(alone("timer:job")
                .route(TestRoutes.of(r -> r.from("redlock:orders").stop()))
                .start());
    }

    /** The earlier leader may still work on the last item, and acknowledges it only then. */
    @Test
    void aSendToAQueueOutsideTheNamespaceKeepsIt() throws Exception {
        TestMember a = TestMember.of(start(1), "a").route(TestRoutes.of(r -> {
            r.from("master:orders:timer:job").routeId("job").to("direct:queue");
            r.from("direct:queue").to("seda:imports");
        }));
        opened.add(a);

        assertEachTermKeepsIt(a.start());
    }

    /** Contexts of one name would share a Quartz scheduler, and the first to stop would shut it down. */
    private TestMember alone(String source) throws Exception {
        TestMember member = TestMember.of(start(1), UUID.randomUUID().toString());
        opened.add(member);
        return member.route(TestRoutes.of(
                r -> r.from("master:orders:" + source).routeId("job").stop()));
    }

    /** By the last term the context has been up for long enough to skip the second. */
    private static void assertEachTermKeepsIt(TestMember member) {
        await().until(() -> member.consumes("job"));
        RedlockClusterView view = member.peek("orders");
        for (int term = 0; term < 3; term++) {
            view.setDisabled(true);
            await().until(() -> view.fencingToken().isEmpty() && !member.consumes("job"));
            long before = System.nanoTime();
            view.setDisabled(false);
            await().until(() -> member.consumes("job"));

            assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThanOrEqualTo(SECOND);
        }
    }

    /**
     * A busy machine may make any one hand-over slow, but with that second none is quick. Returns the last
     * leader.
     */
    private TestMember awaitQuickHandOver(TestMember leader, TestMember follower) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        for (int turn = 0; ; turn++) {
            TestMember from = turn % 2 == 0 ? leader : follower;
            TestMember to = turn % 2 == 0 ? follower : leader;
            long before = System.nanoTime();
            from.peek("orders").setDisabled(true);
            to.peek("orders").setDisabled(false);
            if (nextStart() - before < SECOND.toNanos()) {
                return to;
            }
            assertThat(end - System.nanoTime())
                    .as("time left for a quick hand-over")
                    .isPositive();
        }
    }

    /**
     * Counts from the last moment at which the member was seen not to lead, so a busy machine can only lengthen the
     * result.
     */
    private Duration fromElectionToStart(TestMember member, ThrowingRunnable<Exception> cause) throws Exception {
        long[] followed = {System.nanoTime()};
        Thread acting = new Thread(() -> {
            try {
                cause.run();
            } catch (Exception failed) {
                throw new AssertionError(failed);
            }
        });
        acting.start();
        await().pollInterval(Duration.ofMillis(10)).until(() -> {
            leadsOrNote(member, followed);
            return !starts.isEmpty();
        });
        acting.join();
        return Duration.ofNanos(nextStart() - followed[0]);
    }

    /** Returns whether the member leads. If it does not, the array gets the present time. */
    private static boolean leadsOrNote(TestMember member, long[] followed) {
        long now = System.nanoTime();
        boolean leads = member.service.isLeader("orders");
        followed[0] = leads ? followed[0] : now;
        return leads;
    }

    private long nextStart() throws InterruptedException {
        Long start = starts.poll(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        assertThat(start).as("the start of a consumer").isNotNull();
        return start;
    }

    private RedisNodes start(int count) {
        RedisNodes nodes = RedisNodes.start(count);
        opened.add(nodes);
        return nodes;
    }

    private TestMember member(RedisNodes nodes, String name) throws Exception {
        TestMember member = TestMember.of(nodes, name).route(route("work"));
        opened.add(member);
        return member;
    }

    private RouteBuilder route(String name) {
        return TestRoutes.of(r -> r.from("master:orders:timer:" + name + "?delay=0&repeatCount=1")
                .process(exchange -> starts.add(System.nanoTime())));
    }
}
