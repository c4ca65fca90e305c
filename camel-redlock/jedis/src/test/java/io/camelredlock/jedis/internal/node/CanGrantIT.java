// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.Lease;
import io.camelredlock.core.NodeReport;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.ServerFault;
import io.camelredlock.jedis.fixture.SingleNodeFixture;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A node is {@code ok} only if it can grant. Otherwise its condition gives the reason, which is logged once. */
@Tag("slow")
final class CanGrantIT extends SingleNodeFixture {

    private static final Duration TTL = Duration.ofSeconds(2);

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(1);

    @RegisterExtension
    final Engines engines = new Engines();

    @BeforeEach
    void createUser() {
        redis.command("ACL", "SETUSER", "worker", "reset", "on", ">secret", "~*", "&*", "+@all");
    }

    @AfterEach
    void forget() {
        redis.command("ACL", "DELUSER", "worker");
    }

    private Redlock connect() {
        return engines.connect(Engines.at(redis.address()).username("worker").password("secret"), Engines.ttl(TTL));
    }

    @ParameterizedTest
    @EnumSource(names = {"OUT_OF_MEMORY", "CANNOT_SAVE", "NO_REPLICAS", "READ_ONLY", "LOADING"})
    void aNodeThatRefusesWritesNeverReportsOk(ServerFault fault) throws Exception {
        Redlock redlock = Engines.connected(connect());

        try (CapturedLog log = new CapturedLog()) {
            assertIsUnfitDuring(fault, redlock, log);
            assertIsWellUnasked(redlock, log);
        }
    }

    private void assertIsUnfitDuring(ServerFault fault, Redlock redlock, CapturedLog log) throws Exception {
        try (AutoCloseable end = fault.begin(redis, Engines.key("orders"))) {
            assertStaysUnfit(redlock, fault.condition(), log);
        }
    }

    @ParameterizedTest
    @CsvSource({"-evalsha,command evalsha", "-set,command", "resetkeys ~other:*,access to the keys"})
    void aMissingPermissionIsNamedUntilGranted(String rules, String missing) {
        Redlock redlock = Engines.connected(connect());

        try (CapturedLog log = new CapturedLog()) {
            redis.command("ACL", ("SETUSER worker " + rules).split(" "));
            assertStaysUnfit(redlock, ".*no permission: .*" + missing + ".*ACL SETUSER worker.*", log);
            redis.command("ACL", "SETUSER", "worker", "~*", "+@all");
            assertIsWellUnasked(redlock, log);
        }
    }

    @Test
    void aWrongPasswordIsReportedOnce() {
        try (CapturedLog log = new CapturedLog()) {
            redis.command("ACL", "SETUSER", "worker", "resetpass", ">changed");
            Redlock redlock = connect();
            assertStaysUnfit(redlock, ".*authentication failed.*", log);
            assertThat(log.lines()).noneMatch(line -> line.contains("secret") || line.contains("changed"));
            redis.command("ACL", "SETUSER", "worker", ">secret");
            assertIsWellUnasked(redlock, log);
        }
    }

    @Test
    void anotherClusterIdIsReportedOnceWithItsCause() {
        Redlock first = Engines.connected(engines.connect(Engines.options().nodes(redis.address()), Engines.ttl(TTL)));
        Engines.hold(first, "prices"); // Its extensions keep the fingerprint alive.
        try (CapturedLog log = new CapturedLog()) {
            String sameNode = redis.address().replace("127.0.0.1", "localhost");
            Redlock second = engines.connect(Engines.options().nodes(sameNode), Engines.ttl(TTL));

            assertStaysUnfit(second, ".*clusterId.*own keyPrefix.*the same addresses.*the same clusterId.*", log);
            first.close();
            assertIsWellUnasked(second, log); // the first member's fingerprint expires
        }
    }

    /** The condition must last although the node still answers releases and member updates. */
    private void assertStaysUnfit(Redlock redlock, String cause, CapturedLog log) {
        Engines.await().until(() -> {
            ask(redlock);
            return !condition(redlock).equals("ok") && !condition(redlock).equals("connecting");
        });
        List<String> conditions = new ArrayList<>();
        Thread asking = new Thread(() -> {
            for (int i = 0; i < 50; i++) {
                ask(redlock);
                Engines.pass(Duration.ofMillis(20));
            }
        });
        asking.start();
        while (asking.isAlive()) {
            conditions.add(condition(redlock));
            assertThat(redlock.hasQuorum()).as("quorum").isFalse();
            Engines.pass(Duration.ofMillis(1));
        }
        assertThat(conditions)
                .isNotEmpty()
                .allSatisfy(condition -> assertThat(condition).matches(cause));
        assertThat(about(log, line -> line.contains("WARN"))).as("warnings").hasSize(1);
    }

    private void assertIsWellUnasked(Redlock redlock, CapturedLog log) {
        Engines.await().until(() -> condition(redlock).equals("ok"));
        assertThat(redlock.nodes()).extracting(NodeReport::condition).containsOnly("ok");
        assertThat(redlock.hasQuorum()).isTrue();
        // A node that has reconnected votes a moment before it logs that.
        Engines.await()
                .untilAsserted(() -> assertThat(about(log, line -> line.contains("can grant locks again")))
                        .hasSize(1));
        assertThat(redis.keys("redlock*:" + NodeHealth.TRIAL_LOCK))
                .as("left over")
                .isEmpty();
    }

    private static void ask(Redlock redlock) {
        try {
            redlock.tryAcquire("orders").ifPresent(Lease::release);
        } catch (RedlockException refused) {
            // expected
        }
    }

    private static String condition(Redlock redlock) {
        return redlock.nodes().get(0).condition();
    }

    private List<String> about(CapturedLog log, Predicate<String> wanted) {
        return log.lines().stream()
                .filter(line -> line.contains(":" + redis.port()))
                .filter(line -> !line.contains("longer than half of nodeTimeout"))
                .filter(wanted)
                .toList();
    }
}
