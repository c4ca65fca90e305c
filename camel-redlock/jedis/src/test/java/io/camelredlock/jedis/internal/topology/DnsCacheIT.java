// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/**
 * A member warns of the DNS cache exactly if its JVM really keeps an old address, and works as before. A hosts file
 * stands in for DNS.
 */
@Tag("slow")
@Tag("scenario")
final class DnsCacheIT {

    private static final String HOSTS_FILE = "jdk.net.hosts.file";
    private static final String HOSTS = "127.0.0.1 localhost db Db dB DB\n";

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(1);

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource({
        "-Dnetworkaddress.cache.ttl=0, '', neither sun.net.inetaddr.ttl nor",
        "-Dsun.net.inetaddr.ttl=0, networkaddress.cache.ttl=60, networkaddress.cache.ttl is 60",
        "-Dsun.net.inetaddr.ttl=0, '', ''"
    })
    void startAndCheckNameTheCache(String option, String security, String named, RedisNodes nodes, @TempDir Path folder)
            throws IOException {
        List<String> output = new CopyOnWriteArrayList<>();
        List<String> log = new CopyOnWriteArrayList<>();
        try (JvmProcess member = JvmProcess.of(Member.class)
                .jvmOptions(
                        option,
                        "-Djava.security.properties=" + Files.writeString(folder.resolve("security"), security),
                        "-D" + HOSTS_FILE + "=" + Files.writeString(folder.resolve("hosts"), HOSTS))
                .arguments(Integer.toString(nodes.get(0).port()))
                .onLine(output::add)
                .onErrorLine(log::add)
                .start()) {
            assertThat(member.awaitExit(PATIENCE.multipliedBy(2))).as("%s", log).hasValue(0);
        }

        boolean isCached = !named.isEmpty();
        assertThat(output).hasSize(3).first().isEqualTo("cached " + isCached);
        if (isCached) {
            assertThat(output.subList(1, 3))
                    .allSatisfy(check ->
                            assertThat(check).startsWith("if its name moves").contains(named, "not in code"));
            assertThat(log)
                    .filteredOn(line -> line.contains("DNS cache"))
                    .singleElement()
                    .asString()
                    .contains("WARN", "Node db:", named, "not in code");
        } else {
            assertThat(output.subList(1, 3)).containsOnly("survives");
            assertThat(log).noneMatch(line -> line.contains("DNS cache"));
        }
    }

    /**
     * Prints whether its JVM caches and what the fail-over check says. Its lock and its term must then outlast a roll
     * call.
     */
    static final class Member {

        private Member() {}

        public static void main(String[] port) throws IOException {
            System.out.println("cached " + keepsOldAddress());
            try (Redlock engine = JedisRedlock.connect(
                            JedisOptions.builder()
                                    .nodes("db:" + port[0])
                                    .addressLag(Duration.ofSeconds(10))
                                    .build(),
                            RedlockOptions.builder()
                                    .takeover(Takeover.ROLL_CALL)
                                    .build());
                    Jedis redis = new Jedis("127.0.0.1", Integer.parseInt(port[0]))) {
                Lease lease = Engines.hold(engine, "order");
                LeaderElection election = engine.election("reports", new ElectionListener() {});
                election.start();
                OptionalLong term = Engines.await().until(election::fencingToken, OptionalLong::isPresent);
                System.out.println(engine.failoverObstacle().orElse("survives"));
                System.out.println(engine.rollCallObstacle().orElse("survives"));
                assertThat(engine.nodes().get(0).remark()).matches("|if its name moves.*[= ]1");

                String oldData = redis.get("redlock-node:marker");
                redis.del("redlock-node:marker");
                Engines.await()
                        .until(() -> redis.zrange("redlock-node:roll", 0, -1).stream()
                                .anyMatch(line -> !line.startsWith(oldData) && line.contains(" admitted")));
                assertThat(lease.isValid()).isTrue();
                assertThat(election.fencingToken()).isEqualTo(term);
            }
        }

        private static boolean keepsOldAddress() throws IOException {
            Path hosts = Path.of(System.getProperty(HOSTS_FILE));
            Files.writeString(hosts, HOSTS + "127.0.0.2 moving");
            List<InetAddress> before = List.of(InetAddress.getAllByName("moving"));
            Files.writeString(hosts, HOSTS + "127.0.0.3 moving");
            return List.of(InetAddress.getAllByName("moving")).equals(before);
        }
    }
}
