// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Release;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.services.Marks;
import io.camelredlock.core.services.Pauses;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes that stand behind twemproxy (S-N4); skipped where there is none. */
@Tag("slow")
@Tag("scenario")
class ProxyIT {

    private static final Duration TTL = Duration.ofSeconds(3);

    @RegisterExtension
    final Engines engines = new Engines();

    private List<RedisNodes> behind;
    private List<Twemproxy> proxies;

    @BeforeEach
    void start() throws IOException {
        assumeThat(Twemproxy.program()).as("nutcracker on this machine").isPresent();
        behind = IntStream.range(0, 3)
                .mapToObj(proxy -> RedisNodes.builder().nodes(2).unknown().start())
                .toList();
        proxies = List.of(
                Twemproxy.before(behind.get(0)), Twemproxy.before(behind.get(1)), Twemproxy.before(behind.get(2)));
    }

    @AfterEach
    void end() {
        if (proxies != null) {
            proxies.forEach(Twemproxy::close);
            behind.forEach(RedisNodes::close);
        }
    }

    @Test
    void theManualsSettingsAdmitOneHolderAtATime() throws InterruptedException {
        try (Redlock one = Engines.connected(connectAsInTheManual(addresses()));
                Redlock other = Engines.connected(connectAsInTheManual(addresses()))) {
            Lease lease = one.acquire(one.request("orders")).orElseThrow();
            assertThat(other.tryAcquire("orders")).isEmpty();

            lease.release();

            assertThat(other.acquire(other.request("orders"))).isPresent();
        }
    }

    @Test
    void aPauseReachesAnotherMemberBehindProxies() {
        Pauses one = engine().pauses();
        Pauses other = engine().pauses();
        one.start(() -> {});
        other.start(() -> {});

        one.pause("orders", "maintenance", "ann", null);

        assertThat(other.resume("orders")).isTrue();
    }

    @Test
    void aLeaseLivesItsWholeLifeBehindProxies() {
        Redlock one = engine();
        Redlock other = engine();

        for (String resource : List.of("orders", "invoices", "{a}b", "c")) {
            Lease lease = one.tryAcquire(resource).orElseThrow();
            assertThat(other.tryAcquire(resource)).isEmpty();
            assertThat(lease.extend(TTL)).isPositive();
            Engines.await().until(() -> copies(resource) == 3); // a quorum was enough for the answer
            assertThat(lease.release()).isEqualTo(Release.RELEASED);
            Engines.await().until(() -> copies(resource) == 0);
            assertThat(other.tryAcquire(resource)).isPresent();
        }
    }

    @Test
    void onlyTheKeyOfTheResourceIsTouched() {
        assertThat(engine().tryAcquire("orders")).isPresent();

        assertThat(behind.stream().flatMap(RedisNodes::stream).flatMap(node -> node.keys().stream()))
                .containsOnly(Engines.key("orders"));
    }

    @Test
    void marksWorkButClearingAndListingAreRefused() throws InterruptedException {
        Redlock redlock = engine();
        Marks marks = redlock.marks("orders", Duration.ofDays(1));
        marks.write("1", 7);

        assertThatThrownBy(marks::clear).hasMessageContaining("cannot be cleared behind a proxy");
        assertThatThrownBy(() -> redlock.admin().locks(1)).hasMessageContaining("cannot be listed behind a proxy");
        assertThat(marks.read("1")).hasValue(7);
        assertThat(marks.forget("1")).isTrue();
        assertThat(marks.isNew(redlock.acquire(marks.request("2")).orElseThrow()))
                .as("the mark may lie on another server")
                .isFalse();
    }

    @Test
    void aDeadMinorityIsTolerated() {
        Redlock redlock = engine();
        behind.get(0).forEach(RedisNode::kill);

        Lease lease = redlock.tryAcquire("orders").orElseThrow();

        assertThat(lease.extend(TTL)).isPositive();
        assertThat(redlock.tryAcquire("orders")).isEmpty();
    }

    @Test
    void explainsWhyItRefusesSeveralResources() {
        Redlock redlock = engine();

        assertThatThrownBy(() -> redlock.tryAcquire("orders", "invoices"))
                .isInstanceOf(QuorumUnreachableException.class)
                .hasMessageContaining("one resource");
    }

    private Redlock engine() {
        RedlockOptionsBuilder options =
                Engines.ttl(TTL).takeover(Takeover.CLASSIC).fencing(false).notifications(false);
        return Engines.connected(engines.connect(Engines.at(addresses()).proxy(true), options));
    }

    private String addresses() {
        return proxies.stream().map(Twemproxy::address).collect(Collectors.joining(","));
    }

    private static Redlock connectAsInTheManual(String proxies) {
        JedisOptions redis = JedisOptions.builder().nodes(proxies).proxy(true).build();
        RedlockOptions textbook = RedlockOptions.builder()
                .takeover(Takeover.CLASSIC)
                .fencing(false)
                .notifications(false)
                .build();
        return JedisRedlock.connect(redis, textbook);
    }

    private long copies(String resource) {
        return behind.stream()
                .flatMap(RedisNodes::stream)
                .filter(node -> node.get(Engines.key(resource)).isPresent())
                .count();
    }
}
