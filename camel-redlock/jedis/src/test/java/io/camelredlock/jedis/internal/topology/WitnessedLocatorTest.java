// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static io.camelredlock.jedis.internal.topology.Members.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.spi.Ticker;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.internal.connection.CredentialsSource;
import io.camelredlock.jedis.internal.options.NodesOptionEntry;
import io.camelredlock.jedis.internal.options.NodesOptionParser;
import io.camelredlock.jedis.internal.topology.MasterLocator.Binding;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** The rules of the mandate, with scripted witnesses and a clock that only the test moves. */
@Tag("thorough")
final class WitnessedLocatorTest implements Ticker {

    private static final Duration TTL = Duration.ofMillis(300);

    private final AtomicLong clock = new AtomicLong();
    private final List<MasterLocator> locators = new ArrayList<>();
    private final List<FakeWitness> witnesses = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        locators.forEach(MasterLocator::close);
        for (FakeWitness witness : witnesses) {
            witness.close();
        }
    }

    /** S-M1, S-M8. */
    @Test
    void datesMandateFromQuestionAndExpiresIt() throws IOException {
        FakeWitness sentinel = witness();
        sentinel.restart(sentinel("run-1", 1));
        MasterLocator locator = locate("redis-sentinel://" + sentinel.address() + "#m");
        Binding binding = awaitMandate(locator);

        sentinel.restart(subcommand -> {
            clock.addAndGet(subcommand.equals("MASTER") ? TTL.toNanos() : 0);
            return sentinel("run-1", 1).apply(subcommand);
        });
        sentinel.awaitPolls();

        assertThat(binding.isValid()).as("each answer takes a whole ttl").isFalse();
        assertThatThrownBy(locator::bind).hasMessageContaining("no majority");
    }

    /** S-M3. */
    @Test
    void endsMandateOfSameServerInNewEpoch() throws IOException {
        FakeWitness sentinel = witness();
        sentinel.restart(sentinel("run-1", 1));
        MasterLocator locator = locate("redis-sentinel://" + sentinel.address() + "#m");
        Binding first = awaitMandate(locator);

        sentinel.restart(sentinel("run-1", 3));
        pass(Duration.ofMillis(1), sentinel);

        assertThat(first.isValid()).isFalse();
        assertThat(locator.bind().master())
                .isEqualTo(new MasterAddress(first.master().address(), "3"));
    }

    @Test
    void survivesAnEpochThatIsNoNumber() throws IOException {
        FakeWitness sentinel = witness();
        String state = "flags master ip master.invalid port 1 runid redis role-reported-time 3600000 config-epoch soon";
        sentinel.restart(subcommand -> subcommand.equals("MASTER")
                ? List.of(state.split(" "))
                : sentinel("run-1", 1).apply(subcommand));
        MasterLocator locator = locate("redis-sentinel://" + sentinel.address() + "#m");
        patiently().untilAsserted(() -> assertThatThrownBy(locator::bind).hasMessageContaining("soon"));

        sentinel.restart(sentinel("run-1", 1));

        assertThat(awaitMandate(locator).master().epoch()).isEqualTo("1");
    }

    /** S-M5. */
    @Test
    void ignoresUptimeOfSentinelThatItSawRestart() throws IOException {
        FakeWitness sentinel = witness();
        sentinel.restart(sentinel("run-1", 1));
        MasterLocator locator = locate("redis-sentinel://" + sentinel.address() + "#m");
        awaitMandate(locator);

        sentinel.restart(sentinel("run-2", 1));
        pass(TTL, sentinel);
        assertThatThrownBy(locator::bind).hasMessageContaining("started recently");

        pass(TTL, sentinel);
        assertThat(locator.bind().isValid()).isTrue();
    }

    /** Sentinels that were reset, or that name different masters, do not know each other. */
    @Test
    void refusesServiceInFrontOfSentinelsThatKnowNoPeers() throws IOException {
        FakeWitness service = witness();
        AtomicInteger connections = new AtomicInteger();
        service.route(() -> sentinel("run-" + connections.getAndIncrement() % 3, 1));
        MasterLocator locator = locate("redis-sentinel://" + service.address() + "#m");

        patiently().untilAsserted(() -> assertThatThrownBy(locator::bind).hasMessageContaining("not their service"));
    }

    @Test
    void looksSeedUpAgainAfterItLedToNodeOutsideTheCluster() throws IOException {
        FakeWitness seed = witness();
        seed.restart(subcommand -> "spare :1@0 myself,master - 0 0 0 connected\n");
        MasterLocator locator = locate("redis-cluster://" + seed.address());
        patiently().untilAsserted(() -> assertThatThrownBy(locator::bind).hasMessageContaining("knows no owner"));

        seed.route(() -> subcommand -> "master :1@0 myself,master - 0 0 1 connected 0-16383\n");

        assertThat(awaitMandate(locator).master().address()).hasToString(seed.address());
    }

    /** S-K2. */
    @Test
    void refusesMasterThatOnlyOneOfTwoNodesNames() throws IOException {
        FakeWitness master = witness();
        FakeWitness replica = witness();
        cluster("own", master, replica);
        replica.restart(subcommand -> "");
        MasterLocator locator = locate("redis-cluster://" + master.address());

        patiently()
                .untilAsserted(() -> assertThatThrownBy(locator::bind)
                        .hasMessageContainingAll("no majority", "last named", "does not include itself"));
    }

    @Test
    void ignoresForeignNodeAtKnownAddress() throws IOException {
        FakeWitness master = witness();
        FakeWitness replica = witness();
        FakeWitness silent = witness();
        cluster("own", master, replica, silent);
        MasterLocator locator = locate("redis-cluster://" + master.address());
        MasterAddress own = awaitMandate(locator).master();
        silent.awaitPolls();
        silent.restart(subcommand -> "");

        cluster("foreign", replica);
        pass(Duration.ofMillis(1), replica);

        assertThat(locator.bind().master()).isEqualTo(own);
    }

    @Test
    void followsRecreatedCluster() throws IOException {
        FakeWitness master = witness();
        cluster("old", master);
        MasterLocator locator = locate("redis-cluster://" + master.address());
        awaitMandate(locator);

        FakeWitness successor = witness();
        cluster("new", successor, master);
        pass(TTL, successor);

        assertThat(awaitMandate(locator).master().address()).hasToString(successor.address());
    }

    @Test
    void refusesAddressesOfTwoClusters() throws IOException {
        FakeWitness one = witness();
        FakeWitness other = witness();
        cluster("one", one);
        cluster("other", other);
        MasterLocator locator = locate("redis-cluster://" + one.address() + ",redis-cluster://" + other.address());

        patiently().untilAsserted(() -> {
            pass(TTL.dividedBy(2), one);
            assertThatThrownBy(locator::bind).hasMessageContaining("more than one Redis Cluster");
        });
    }

    /** A lone Sentinel that claims to have run for an hour. Nothing connects to the master that it names. */
    private static Function<String, Object> sentinel(String runId, int epoch) {
        return subcommand -> switch (subcommand) {
            case "MYID" -> runId;
            case "server" -> "run_id:" + runId + "\r\nuptime_in_seconds:3600\r\n";
            case "SENTINELS" -> List.of();
            case "MASTER" ->
                List.of(("flags master ip master.invalid port 1 runid redis role-reported-time 3600000 config-epoch "
                                + epoch)
                        .split(" "));
            default -> List.of("master.invalid", 1);
        };
    }

    /** Forms a cluster whose first node owns all slots. */
    private static void cluster(String name, FakeWitness... nodes) throws IOException {
        for (FakeWitness self : nodes) {
            StringBuilder lines = new StringBuilder();
            for (int i = 0; i < nodes.length; i++) {
                lines.append("%s%d %s@0 %s - 0 0 1 connected%s%n"
                        .formatted(
                                name,
                                i,
                                nodes[i].address(),
                                nodes[i] == self ? "myself" : "noflags",
                                i == 0 ? " 0-16383" : ""));
            }
            self.restart(subcommand -> lines);
        }
    }

    private FakeWitness witness() throws IOException {
        FakeWitness witness = new FakeWitness();
        witnesses.add(witness);
        return witness;
    }

    private MasterLocator locate(String nodes) {
        JedisOptions jedis = Members.on(nodes).build();
        TopologySettings settings = new TopologySettings(
                jedis,
                RedlockOptions.builder().ttl(TTL).maxTtl(TTL).build(),
                Conversation::onNewThread,
                this,
                new CredentialsSource(jedis, Runnable::run, this));
        NodesOptionEntry uri = NodesOptionParser.parse(jedis.nodes()).get(0);
        if (uri.kind() == NodesOptionEntry.Kind.SENTINEL) {
            locators.add(new SentinelLocator(uri, settings));
        } else {
            Stream.of(ClusterCell.values())
                    .map(new ClusterWitnesses(uri, settings)::locator)
                    .forEach(locators::add);
        }
        locators.get(0).refresh();
        return locators.get(0);
    }

    private static Binding awaitMandate(MasterLocator locator) {
        return patiently().ignoreException(JedisConnectionException.class).until(locator::bind, Binding::isValid);
    }

    /** Moves the clock between two answers of the witness. */
    private void pass(Duration time, FakeWitness witness) {
        witness.awaitPolls();
        clock.addAndGet(time.toNanos());
        witness.awaitPolls();
    }

    @Override
    public long nanos() {
        return clock.get();
    }

    @Override
    public long wallMillis() {
        return clock.get() / 1_000_000;
    }
}
