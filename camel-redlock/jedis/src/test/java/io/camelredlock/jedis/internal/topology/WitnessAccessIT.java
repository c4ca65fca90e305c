// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static io.camelredlock.jedis.internal.topology.Members.TTL;
import static io.camelredlock.jedis.internal.topology.Members.acquire;
import static io.camelredlock.jedis.internal.topology.Members.awaitCondition;
import static io.camelredlock.jedis.internal.topology.Members.awaitVotes;
import static io.camelredlock.jedis.internal.topology.Members.on;
import static io.camelredlock.jedis.internal.topology.Members.options;
import static io.camelredlock.jedis.internal.topology.Members.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.services.Pauses;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.WireProtocol;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.RedisCredentialsProvider;

/** Permissions, credentials, traffic and mistakes in the configuration, on each topology. */
@Tag("slow")
@Tag("scenario")
class WitnessAccessIT {

    private interface AsUser {
        void run(RedisNodes nodes, JedisOptionsBuilder options) throws Exception;
    }

    @TestFactory
    @Tag("servers")
    List<DynamicTest> worksWithTheAclUsersOfTheManual() {
        return new Scenarios()
                .add("Sentinel", () -> sentinelUsers(WitnessAccessIT::assertPermitted))
                .add("cluster", () -> clusterUser(WitnessAccessIT::assertPermitted))
                .tests();
    }

    @TestFactory
    @Tag("slow")
    List<DynamicTest> scenarios() {
        return new Scenarios()
                .add("traffic to Sentinels", () -> sentinelUsers(WitnessAccessIT::assertTraffic))
                .add("traffic to a cluster", () -> clusterUser(WitnessAccessIT::assertTraffic))
                .add("traffic to one address", this::trafficByAddress)
                .add("mistakes", this::mistakes)
                .add("rotation by address", () -> rotation(RedisNodes.builder().nodes(1), RedisNodes::all))
                .add(
                        "rotation in a cluster",
                        () -> rotation(
                                RedisNodes.builder().cluster(),
                                nodes -> nodes.replication().servers()))
                .add(
                        "rotation with Sentinels",
                        () -> rotation(
                                RedisNodes.builder().sentinel(),
                                nodes -> Stream.concat(nodes.stream(), nodes.replication().witnesses().stream())
                                        .toList()))
                .add("failing provider", this::failingProvider)
                .tests();
    }

    private void sentinelUsers(AsUser test) throws Exception {
        try (RedisNodes nodes =
                RedisNodes.builder().sentinel().password("admin").start()) {
            runManual("worker on", nodes.replication().servers());
            runManual("watcher on", nodes.replication().witnesses());
            test.run(
                    nodes,
                    asWorker(nodes.addresses()).sentinelUsername("watcher").sentinelPassword("password"));
        }
    }

    private void clusterUser(AsUser test) throws Exception {
        try (RedisNodes nodes = RedisNodes.builder().cluster().password("admin").start()) {
            runManual("worker", nodes.replication().servers());
            test.run(nodes, asWorker("redis-cluster://localhost:" + nodes.get(0).port()));
        }
    }

    private static void runManual(String start, List<RedisNode> servers) throws IOException {
        for (String line : Files.readAllLines(Path.of("../../src-docs/redis/connect.md"))) {
            if (line.startsWith("ACL SETUSER " + start)) {
                servers.forEach(server ->
                        server.command("ACL", line.substring("ACL ".length()).split(" ")));
            }
        }
    }

    private static JedisOptionsBuilder asWorker(String uri) {
        return on(uri).username("worker").password("password");
    }

    private static void assertPermitted(RedisNodes nodes, JedisOptionsBuilder options) throws InterruptedException {
        try (Members members = new Members()) {
            members.compete(2, options.protocol(WireProtocol.RESP3));
            acquire(members.engine(0), "{a}", "c:meta").release();
            patiently().until(() -> nodes.get(0).calls("subscribe") > 0);

            nodes.forEach(node -> node.command("ACL", "SETUSER", "worker", "~{*}redlock*"));
            acquire(members.engine(0), "b}").release();
            Pauses pauses = awaitVotes(members.engine(0)).pauses();
            pauses.start(() -> {});
            pauses.pause("orders", "maintenance", "ann", null);
            assertThat(pauses.resume("orders")).isTrue();
            assertThat((List<?>) nodes.get(0).command("ACL", "LOG")).isEmpty();
        }
    }

    /** At the default ttl a lock costs one round trip per node, its release another, and neither asks a witness. */
    private static void assertTraffic(RedisNodes nodes, JedisOptionsBuilder options) throws InterruptedException {
        RedisNode master = nodes.get(0);
        RedisNode witness = nodes.replication().witnesses().get(0);
        try (Members members = new Members();
                FaultProxy link = witness.newProxy()) {
            boolean isSentinel = !witness.equals(master);
            if (isSentinel) {
                options.nodes(nodes.addresses().replace(witness.address(), link.address()));
            }
            Duration ttl = RedlockOptions.defaults().ttl();
            Redlock engine =
                    awaitVotes(members.connect(options, options().ttl(ttl).maxTtl(ttl)));

            // A Sentinel has no statistics per command, so count the bytes: one question has 153.
            LongSupplier questions = () -> isSentinel ? link.requestBytes() / 153 : witness.calls("cluster|nodes");
            long settled = questions.getAsLong() + 2;
            long before = patiently().until(questions::getAsLong, count -> count >= settled);
            long start = System.nanoTime();

            assertOneRoundTripEach(engine, master);
            long asked = patiently().until(() -> questions.getAsLong() - before, count -> count >= 4);
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(asked));
        }
    }

    private void trafficByAddress() {
        try (RedisNodes nodes = RedisNodes.builder()
                        .nodes(1)
                        .arguments("--maxmemory", "100mb", "--maxmemory-policy", "volatile-lru")
                        .start();
                Members members = new Members()) {
            assertOneRoundTripEach(awaitVotes(members.connect(on(nodes.addresses()))), nodes.get(0));
        }
    }

    /**
     * The server reads from a socket at least once per round trip. One more per lock would make 30 reads. Replicas,
     * witnesses and periodic checks add a few, so this repeats until a series is undisturbed.
     */
    private static void assertOneRoundTripEach(Redlock engine, RedisNode master) {
        patiently().untilAsserted(() -> {
            long scripts = master.calls("evalsha");
            long reads = Long.parseLong(master.info("total_reads_processed"));
            for (int i = 0; i < 10; i++) {
                acquire(engine, "lock-" + i).release();
            }
            assertThat(Long.parseLong(master.info("total_reads_processed")) - reads)
                    .isBetween(20L, 29L);
            assertThat(master.calls("evalsha") - scripts).isEqualTo(20);
        });
    }

    private void mistakes() {
        try (RedisNodes nodes = RedisNodes.builder()
                        .sentinel()
                        .sentinelPassword("secret")
                        .start();
                Members members = new Members()) {
            RedisNode sentinel = nodes.replication().witnesses().get(0);
            String master = nodes.get(0).address();
            awaitCondition(members.connect(on(nodes.addresses())), "sentinelPassword");
            awaitCondition(members.connect(on(nodes.addresses()).password("${UNSET}")), "looks like a placeholder");
            Map.of(
                            nodes.addresses() + "x",
                            "no master named 'mymasterx'",
                            "redis-sentinel://" + sentinel.address() + "#mymaster",
                            "the pods, not their service",
                            "redis-sentinel://" + sentinel.address() + ",localhost:" + sentinel.port() + "#mymaster",
                            "the same Sentinel",
                            "redis-sentinel://" + master + "#mymaster",
                            "not a Sentinel",
                            "redis-cluster://" + master,
                            "not in cluster mode")
                    .forEach(
                            (uri, words) -> awaitCondition(members.connect(on(uri).sentinelPassword("secret")), words));

            nodes.replication().servers().forEach(RedisNode::kill);
            awaitCondition(members.connect(on(nodes.addresses()).sentinelPassword("secret")), master, "announce-ip");
        }
    }

    private void rotation(RedisNodes.Builder layout, Function<RedisNodes, List<RedisNode>> connected) {
        try (RedisNodes nodes = layout.password("admin").start();
                Members members = new Members()) {
            List<RedisNode> servers = connected.apply(nodes);
            for (String name : List.of("blue", "green")) {
                servers.forEach(server -> server.command("ACL", "SETUSER", name, "on", ">token", "~*", "&*", "+@all"));
            }
            AtomicReference<String> user = new AtomicReference<>("blue");
            long term = members.compete(
                    2,
                    on(nodes.addresses()).credentialsProvider(() -> new DefaultRedisCredentials(user.get(), "token")));
            long scriptLoads = nodes.get(0).calls("script|load");

            user.set("green");

            patiently()
                    .untilAsserted(() -> assertThat(servers)
                            .allSatisfy(server -> assertThat(clients(server))
                                    .contains("user=green")
                                    .doesNotContain("user=blue")));
            patiently().untilAsserted(() -> assertThat(clients(nodes.get(0))).containsPattern("flags=P .*user=green"));
            servers.forEach(server -> server.command("ACL", "DELUSER", "blue"));
            members.assertLasts(term, TTL);
            assertThat(nodes.get(0).calls("script|load"))
                    .as("no command connection was replaced")
                    .isEqualTo(scriptLoads);
        }
    }

    private static String clients(RedisNode server) {
        return server.ask(jedis -> jedis.clientList());
    }

    private void failingProvider() {
        AtomicBoolean isBroken = new AtomicBoolean(true);
        Semaphore gate = new Semaphore(1);
        RedisCredentialsProvider provider = () -> {
            if (isBroken.get()) {
                throw new IllegalStateException("secret");
            }
            gate.acquireUninterruptibly();
            return new DefaultRedisCredentials(null, "secret");
        };
        try (RedisNodes nodes = RedisNodes.builder().nodes(1).password("secret").start();
                Members members = new Members()) {
            Redlock engine = members.connect(on(nodes.addresses()).credentialsProvider(provider));
            awaitCondition(engine, "credentialsProvider", "IllegalStateException");
            assertThat(engine.nodeConditions().toString()).doesNotContain("secret");
            isBroken.set(false);
            awaitVotes(engine);

            nodes.get(0).kill();
            awaitCondition(engine, "not connected");
            patiently().until(gate::hasQueuedThreads);
            nodes.get(0).restart();

            awaitVotes(engine);
        } finally {
            gate.release();
        }
    }
}
