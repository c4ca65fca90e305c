// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisBackend;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/**
 * A name moves to an empty Redis while the old one still runs. The engines and the JVM's cache have their defaults. A
 * hosts file stands in for DNS, so it lists each spelling.
 */
@Tag("slow")
@Tag("scenario")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs further addresses on the loopback interface")
final class MovedNameIT {

    private static final String HOSTS_FILE = "jdk.net.hosts.file";
    private static final String NAME = "cache";

    @Test
    void theOldHolderHasLeftBeforeAMemberOnTheNewServerHolds(@TempDir Path folder) throws IOException {
        Path hosts = Files.writeString(folder.resolve("hosts"), record("127.0.0.2"));
        try (RedisNodes old = server().start();
                RedisNodes empty = server().unknown().start()) {
            int port = old.get(0).port();
            listen(old, "127.0.0.2", port);
            listen(empty, "127.0.0.3", port);
            assertMembersPass(hosts, port);
        }
    }

    private static void assertMembersPass(Path hosts, int port) {
        List<String> log = new CopyOnWriteArrayList<>();
        try (JvmProcess members = JvmProcess.of(Members.class)
                .jvmOptions("-D" + HOSTS_FILE + "=" + hosts)
                .arguments(Integer.toString(port))
                .onErrorLine(log::add)
                .start()) {
            assertThat(members.awaitExit(PATIENCE.multipliedBy(2)))
                    .as("%s", log)
                    .hasValue(0);
        }
    }

    private static RedisNodes.Builder server() {
        return RedisNodes.builder().nodes(1).backend(RedisBackend.EMBEDDED);
    }

    /** A name has no port, so both servers need the same one. */
    private static void listen(RedisNodes server, String address, int port) {
        try (Jedis redis = new Jedis(server.get(0).host(), server.get(0).port())) {
            redis.configSet("protected-mode", "no");
            redis.configSet("bind", address);
            redis.configSet("port", Integer.toString(port));
        }
    }

    private static String record(String address) {
        List<String> spellings = List.of("");
        for (int at = 0; at < NAME.length(); at++) {
            char letter = NAME.charAt(at);
            spellings = spellings.stream()
                    .flatMap(start -> Stream.of(start + letter, start + Character.toUpperCase(letter)))
                    .toList();
        }
        return "127.0.0.1 localhost\n" + address + " " + String.join(" ", spellings) + "\n";
    }

    /** The new member takes the new address as a number, as its own JVM would find it at once. */
    static final class Members {

        private Members() {}

        public static void main(String[] port) throws IOException {
            try (Redlock old = connect(NAME + ":" + port[0])) {
                Lease first = Engines.hold(old, "account");
                move();
                assertThat(InetAddress.getAllByName(NAME)[0].getHostAddress())
                        .as("the cache")
                        .isEqualTo("127.0.0.2");

                assertEndsBeforeNextHolder(first, "127.0.0.3:" + port[0]);
            }
        }

        private static void move() throws IOException {
            assertThat(InetAddress.getAllByName(NAME)).hasSize(1);
            Path hosts = Path.of(System.getProperty(HOSTS_FILE));
            Path next = Files.writeString(hosts.resolveSibling("next"), record("127.0.0.3"));
            Files.move(next, hosts, StandardCopyOption.ATOMIC_MOVE);
        }

        private static void assertEndsBeforeNextHolder(Lease first, String server) {
            try (Redlock young = connect(server)) {
                Future<?> second = young.acquireAsync(young.request("account").timeout(Duration.ofMinutes(5)));
                Engines.await().until(() -> second.isDone() || !first.isValid());

                assertThat(first.isValid())
                        .as("the old member still holds, beside %s", second)
                        .isFalse();
            }
        }

        private static Redlock connect(String server) {
            return JedisRedlock.connect(
                    JedisOptions.builder().nodes(server).clusterId("test").build(), RedlockOptions.defaults());
        }
    }
}
