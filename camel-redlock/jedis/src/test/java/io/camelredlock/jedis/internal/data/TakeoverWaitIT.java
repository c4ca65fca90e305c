// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.MemberJvm;
import io.camelredlock.jedis.fixture.Unreachable;
import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * On one server with default options, a new holder waits only if a lock may have been lost, and no longer than that
 * lock lasts (S-T).
 */
@Tag("slow")
@Tag("scenario")
final class TakeoverWaitIT {

    private static final Duration PAUSE = Duration.ofSeconds(7);
    private static final Duration LONGEST_HOLD = RedlockOptions.defaults().longestHold();

    @TestFactory
    List<DynamicTest> scenarios() {
        return new Scenarios(8)
                .add("a server that ran unused costs no wait", TakeoverWaitIT::unused)
                .add("a vanished key costs the rest of the longest hold", scene(Scene::late))
                .add("an eviction costs the rest of the longest hold", scene(Scene::evicted))
                .add("a frozen server costs no wait", scene(Scene::frozen))
                .add("a cut network costs no wait", scene(Scene::cut))
                .add("a paused member costs no wait", scene(Scene::pausedMember))
                .add("a round trip of 70 ms costs no wait", scene(scene -> scene.far(70, RedlockOptions.builder())))
                .add("a round trip of 200 ms costs no wait", scene(scene -> scene.far(200, RedlockOptions.builder())))
                .add(
                        "a round trip of 70 ms costs no wait at a ttl of 4 s",
                        scene(scene -> scene.far(70, RedlockOptions.builder().ttl(Duration.ofSeconds(4)))))
                .add("allkeys-lru costs no wait while nothing is evicted", scene(Scene::allKeys))
                .add("a forced release delays only its name", scene(Scene::forced))
                .add("in guarded, a flush costs a whole wait", scene(scene -> scene.loses(RedisNode::flush)))
                .add("in guarded, a restart costs a whole wait", scene(scene -> scene.loses(TakeoverWaitIT::restart)))
                .add("in guarded, an eviction under allkeys-lru costs a whole wait", scene(Scene::allKeysEvicted))
                .tests();
    }

    private static Scenarios.Scenario scene(Consumer<Scene> steps) {
        return () -> {
            try (Scene scene = new Scene(RedisNodes.builder())) {
                steps.accept(scene);
            }
        };
    }

    /** All servers are old enough, so they share one wait. Only the first proves that it never granted a lock. */
    private static void unused() {
        try (Scene idle = unknown();
                Scene flushed = unknown();
                Scene reset = unknown();
                Scene promoted = unknown();
                Scene movable = unknown()) {
            Engines.pass(LONGEST_HOLD);
            Engines.await().until(() -> Long.parseLong(movable.redis.info("uptime_in_seconds")) > 23);
            for (Scene used : List.of(flushed, reset)) {
                Redlock holder = used.localMember();
                holdsAtOnce(holder, "job");
                holder.close();
                used.redis.flush();
            }
            reset.redis.command("CONFIG", "RESETSTAT");
            promoted.redis.command("REPLICAOF", "127.0.0.1", Unreachable.port());
            promoted.redis.command("REPLICAOF", "NO", "ONE");

            holdsAtOnce(idle.localMember(), "first");
            holdsAtOnce(idle.localMember(), "second");
            List.of(flushed, reset, promoted).forEach(scene -> assertWholeWait(scene.localMember(), "job"));
            assertWholeWait(movable.member(), "job");
        }
    }

    private static Scene unknown() {
        return new Scene(RedisNodes.builder().unknown());
    }

    private static void restart(RedisNode node) {
        node.kill();
        node.restartEmpty();
    }

    /** A single attempt throws if it would have to wait. */
    private static void holdsAtOnce(Redlock engine, String name) {
        Engines.await()
                .ignoreExceptionsInstanceOf(QuorumUnreachableException.class)
                .until(() -> engine.tryAcquire(name), Optional::isPresent);
    }

    private static Duration waitFor(Redlock engine, String name) {
        return Engines.await()
                .until(
                        () -> {
                            try {
                                throw new AssertionError("no wait for " + name + ": " + engine.tryAcquire(name));
                            } catch (TakeoverPendingException pending) {
                                return pending.remaining();
                            } catch (QuorumUnreachableException reconnecting) {
                                return Duration.ZERO;
                            }
                        },
                        wait -> !wait.isZero());
    }

    /** A wait that outlasts any lease with the default ttl. */
    private static void assertWholeWait(Redlock engine, String name) {
        assertThat(waitFor(engine, name)).isGreaterThan(engine.options().ttl());
    }

    /** One server behind a proxy, and its members. */
    private static final class Scene implements AutoCloseable {

        private final RedisNodes nodes;
        private final RedisNode redis;
        private final FaultProxy link;
        private final List<Redlock> members = new ArrayList<>();

        Scene(RedisNodes.Builder server) {
            nodes = server.nodes(1).start();
            redis = nodes.get(0);
            link = nodes.links().to(0);
        }

        void frozen() {
            pauses(redis::freeze, redis::thaw);
        }

        void cut() {
            pauses(link::cut, link::heal);
        }

        void pausedMember() {
            List<String> lines = new CopyOnWriteArrayList<>();
            try (JvmProcess member = JvmProcess.of(MemberJvm.class)
                    .jvmOptions("-XX:TieredStopAtLevel=1")
                    .arguments(link.address(), "10000")
                    .onLine(lines::add)
                    .start()) {
                Engines.await().until(() -> redis.pttl("redlock-node:clients") > 0);
                member.freeze();
                long checks = redis.calls("evalsha");
                Engines.pass(PAUSE);
                assertThat(redis.calls("evalsha")).as("checks during the pause").isLessThanOrEqualTo(checks + 1);
                member.thaw();
                Engines.await().until(() -> redis.calls("evalsha") > checks + 2);

                member.send("try fresh");

                Engines.await().until(() -> lines.size() > 1);
                assertThat(lines.get(1)).startsWith("tried Optional[");
            }
        }

        /** The one wait that remains is for a name whose holder has crashed. */
        private void pauses(Runnable begin, Runnable end) {
            Redlock engine = member();
            engine.tryAcquire("released").orElseThrow().release();
            engine.acquireAsync(engine.request("crashed").ttl(Duration.ofSeconds(2)))
                    .join()
                    .orElseThrow()
                    .abandon();

            begin.run();
            Engines.pass(PAUSE);
            assertThat(engine.hasQuorum()).as("the member noticed the pause").isFalse();
            end.run();

            holdsAtOnce(engine, "fresh");
            holdsAtOnce(engine, "released");
            assertThat(waitFor(engine, "crashed")).isLessThanOrEqualTo(LONGEST_HOLD);
        }

        void far(int roundTripMillis, RedlockOptionsBuilder options) {
            link.delay(Duration.ofMillis(roundTripMillis / 2));
            Redlock engine = member(address(), options);
            long start = System.nanoTime();

            List.of("first", "second", "third").forEach(name -> holdsAtOnce(engine, name));

            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .as("the link is slow")
                    .isGreaterThan(Duration.ofMillis(3L * roundTripMillis));
        }

        void allKeys() {
            limitMemory("allkeys-lru");
            Redlock engine = member();

            holdsAtOnce(engine, "job");
            assertThat(engine.nodes().get(0).doubt()).isEmpty();
        }

        void allKeysEvicted() {
            limitMemory("allkeys-lru");
            loses(node -> assertThat(node.evict()).isPositive());
        }

        void forced() {
            Redlock engine = member();
            holdsAtOnce(engine, "stuck");

            engine.forceRelease(Resource.lock("stuck"));

            assertThat(waitFor(engine, "stuck")).isLessThan(Duration.ofSeconds(11));
            holdsAtOnce(engine, "other");
            holdsAtOnce(member(), "another");
        }

        void late() {
            Redlock engine = member();
            engine.tryAcquire("gone").orElseThrow().abandon();
            assertThat(redis.command("DEL", Engines.key("gone"))).isEqualTo(1L);
            assertWholeWait(engine, "gone");

            assertOnlyTheRestIsLeft(engine);
        }

        void evicted() {
            limitMemory("volatile-lru");
            Redlock engine = member();
            holdsAtOnce(engine, "job");
            assertThat(redis.evict()).isPositive();
            assertWholeWait(engine, "job");

            assertOnlyTheRestIsLeft(engine);
            holdsAtOnce(member(), "another");
        }

        void loses(Consumer<RedisNode> loss) {
            RedlockOptionsBuilder options = RedlockOptions.builder().takeover(Takeover.GUARDED);
            Redlock running = member(address(), options);
            holdsAtOnce(member(address(), options), "job");

            loss.accept(redis);

            assertWholeWait(running, "other");
            assertWholeWait(member(address(), options), "another");
        }

        private void assertOnlyTheRestIsLeft(Redlock engine) {
            Engines.pass(Duration.ofSeconds(17));

            assertThat(engine.acquireAsync(engine.request("fresh").timeout(Duration.ofSeconds(10)))
                            .join())
                    .as("a whole wait would outlast the timeout")
                    .isPresent();
        }

        private void limitMemory(String policy) {
            redis.command("CONFIG", "SET", "maxmemory-policy", policy);
            redis.command("CONFIG", "SET", "maxmemory", "100mb");
        }

        JedisOptionsBuilder address() {
            return Engines.options().nodes(link.address());
        }

        /** A member that uses the port of the server itself, which cannot move (S-T7). */
        Redlock localMember() {
            return member(Engines.options().nodes(redis.address()), RedlockOptions.builder());
        }

        Redlock member() {
            return member(address(), RedlockOptions.builder());
        }

        Redlock member(JedisOptionsBuilder address, RedlockOptionsBuilder options) {
            Redlock engine = JedisRedlock.connect(address.build(), options.build());
            members.add(engine);
            return Engines.connected(engine);
        }

        @Override
        public void close() {
            members.forEach(Redlock::close);
            nodes.close();
        }
    }
}
