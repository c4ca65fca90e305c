// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.lease;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Release;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every call ends by its own timeout, whatever the nodes do. All other timeouts are longer than the test's patience.
 */
@Tag("slow")
final class CallTimeoutsIT {

    private static final Duration VOTE = Duration.ofMillis(200);

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(5);

    @RegisterExtension
    final Engines engines = new Engines();

    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** Reads and connects time out only after twice the patience. */
    private static RedlockOptionsBuilder options() {
        return RedlockOptions.builder().ttl(PATIENCE.multipliedBy(4)).nodeTimeout(VOTE);
    }

    private Redlock connect(String addresses) {
        return connect(addresses, options());
    }

    private Redlock connect(String addresses, RedlockOptionsBuilder options) {
        return engines.connect(Engines.at(addresses).connectTimeout(PATIENCE.multipliedBy(2)), options);
    }

    private static String three(RedisNodes nodes) {
        return nodes.get(0).address() + "," + nodes.get(1).address() + ","
                + nodes.get(2).address();
    }

    @ParameterizedTest
    @ValueSource(strings = {"frozen", "dead", "cut off"})
    void waitingIsBoundedThoughAllNodesAreGone(String how, RedisNodes nodes) throws Exception {
        List<FaultProxy> links =
                Stream.of(0, 1, 2).map(i -> nodes.get(i).newProxy()).toList();
        Redlock redlock = Engines.connected(
                connect(String.join(",", links.stream().map(FaultProxy::address).toList())));
        for (int i = 0; i < 3; i++) {
            switch (how) {
                case "frozen" -> nodes.get(i).freeze();
                case "dead" -> nodes.get(i).kill();
                default -> links.get(i).cut();
            }
        }

        assertBounded(redlock, Duration.ZERO, 1);
        assertBounded(redlock, Duration.ZERO, 100);
        assertBounded(redlock, Duration.ofMillis(200), 100);
        assertBounded(redlock, Duration.ofSeconds(1), 1);
        links.forEach(FaultProxy::close);
    }

    private void assertBounded(Redlock redlock, Duration wait, int callers) throws Exception {
        LeaseRequest request = redlock.request("orders").timeout(wait);
        List<Future<Throwable>> all = new ArrayList<>();
        for (int i = 0; i < callers; i++) {
            all.add(threads.submit(() -> catchThrowable(() -> redlock.acquire(request))));
        }
        for (Future<Throwable> one : all) {
            assertThat(patiently(one)).isInstanceOf(QuorumUnreachableException.class);
        }
    }

    private static <T> T patiently(Future<T> call) throws Exception {
        return call.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void nodesThatAreGoneInDifferentWaysDoNotAddUp(RedisNodes nodes) throws Exception {
        try (FaultProxy silent = nodes.get(2).newProxy()) {
            silent.cut();
            nodes.get(0).kill();
            nodes.get(1).freeze();
            Redlock redlock =
                    connect(nodes.get(0).address() + "," + nodes.get(1).address() + "," + silent.address());

            for (int i = 0; i < 10; i++) {
                assertBounded(redlock, Duration.ZERO, 1); // including the first, during the connect
            }
            assertBounded(redlock, Duration.ofSeconds(1), 20);
        }
    }

    @Test
    void silentAndFrozenNodesDelayNoCall(RedisNodes nodes) throws Exception {
        try (FaultProxy silent = nodes.get(1).newProxy()) {
            silent.cut();
            nodes.get(3).freeze();
            String addresses = String.join(
                    ",",
                    silent.address(),
                    nodes.get(3).address(),
                    nodes.get(0).address(),
                    nodes.get(2).address(),
                    nodes.get(4).address());
            // A call that waited for all votes would outlast the patience.
            Duration ttl = PATIENCE.multipliedBy(20);
            Redlock redlock = connect(addresses, options().ttl(ttl).nodeTimeout(PATIENCE.multipliedBy(2)));

            for (int cycle = 0; cycle < 100; cycle++) {
                Lease lease = patiently(redlock.acquireAsync(redlock.request("orders-" + cycle)))
                        .orElseThrow();
                assertThat(patiently(threads.submit(() -> lease.extend(ttl)))).isPositive();
                assertThat(patiently(lease.releaseAsync().toCompletableFuture()))
                        .isEqualTo(Release.RELEASED);
            }
        }
    }

    @Test
    void aFrozenNodeCostsNoLockUnderLoad(RedisNodes nodes) throws Exception {
        Redlock redlock =
                Engines.connected(engines.connect(Engines.at(three(nodes)), Engines.ttl(Duration.ofSeconds(3))));
        List<Lease> held = IntStream.range(0, 20)
                .mapToObj(i -> Engines.hold(redlock, "held-" + i))
                .toList();
        held.forEach(lease -> Engines.awaitWhole(nodes.all().subList(0, 3), redlock, lease, Duration.ofSeconds(3)));
        nodes.get(1).freeze();

        List<Future<Optional<Release>>> crowd = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            LeaseRequest request = redlock.request("crowd-" + i).timeout(PATIENCE);
            crowd.add(threads.submit(() -> redlock.acquire(request).map(Lease::release)));
        }
        for (Future<Optional<Release>> one : crowd) {
            assertThat(patiently(one)).isPresent();
        }
        Engines.await().during(Duration.ofSeconds(2)).until(() -> held.stream().allMatch(Lease::isValid));
        nodes.get(1).thaw();

        held.forEach(Lease::release);
        nodes.all().subList(0, 3).forEach(node -> Engines.await().until(() -> node.keys("redlock:*"), Set::isEmpty));
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 1", "1, 3", "3, 0", "3, 1", "3, 3"})
    void thereAreAsManyAttemptsAsRetriesAndOneMore(int size, int retries, RedisNodes nodes)
            throws InterruptedException {
        List<RedisNode> some = nodes.all().subList(0, size);
        String addresses =
                String.join(",", some.stream().map(RedisNode::address).toList());
        RedlockOptionsBuilder options = options()
                .nodeTimeout(Duration.ofSeconds(2))
                .notifications(false)
                .retryDelay(Duration.ofMillis(20))
                .retryJitter(Duration.ofMillis(10));
        some.forEach(node -> node.command("SET", Engines.key("orders"), "theirs", "PX", "60000"));
        Redlock redlock = Engines.connected(engines.connect(Engines.at(addresses), options));
        some.forEach(node -> node.command("CONFIG", "RESETSTAT"));

        assertThat(redlock.acquire(redlock.request("orders").retryCount(retries)))
                .isEmpty();

        Engines.pass(Duration.ofMillis(100));
        // a majority decides each attempt, and the engine drops the unsent commands
        assertThat(refusals(some).sum()).isBetween((size / 2 + 1) * (retries + 1L), size * (retries + 1L));
        assertThat(refusals(some).max()).hasValue(retries + 1L);
    }

    /** Each attempt tries one SET, and the first also writes the member's fingerprint. A release sets nothing. */
    private static LongStream refusals(List<RedisNode> nodes) {
        return nodes.stream().mapToLong(node -> Math.max(0, node.calls("set") - 1));
    }

    @Test
    void retriesAfterErrorsAndDoesNotPauseAfterTheLastAttempt(RedisNodes nodes) throws Exception {
        nodes.get(0).kill();
        nodes.get(1).kill();
        Redlock redlock = engines.connect(
                Engines.at(three(nodes)),
                options()
                        .notifications(false)
                        .retryDelay(Duration.ofMillis(300))
                        .retryJitter(Duration.ofMillis(1)));
        Redlock sleepy = engines.connect(Engines.at(three(nodes)), options().retryDelay(Duration.ofMinutes(1)));
        Engines.await()
                .until(() -> redlock.nodeConditions().containsValue("ok")); // that would trigger an immediate retry

        long start = System.nanoTime();
        assertNoQuorum(redlock, 3);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(900));
        assertNoQuorum(sleepy, 0);
    }

    private void assertNoQuorum(Redlock redlock, int retries) throws Exception {
        LeaseRequest request = redlock.request("orders").retryCount(retries);
        assertThat(patiently(threads.submit(() -> catchThrowable(() -> redlock.acquire(request)))))
                .isInstanceOf(QuorumUnreachableException.class);
    }

    @Test
    void noCombinationOfTimesGrantsTwice(RedisNodes nodes) {
        RedlockOptionsBuilder options = Engines.classic(Duration.ofSeconds(2)).driftFactor(0.01);
        Redlock one = Engines.connected(engines.connect(Engines.at(three(nodes)), options));
        Redlock other = Engines.connected(engines.connect(Engines.at(three(nodes)), options));
        for (long wait : new long[] {0, 1, 150}) {
            for (long ttl : new long[] {120, 600, 2000}) {
                for (int retries : new int[] {RedlockOptions.UNLIMITED, 0, 1, 10}) {
                    contend(
                            List.of(one, other),
                            request -> request.timeout(Duration.ofMillis(wait))
                                    .ttl(Duration.ofMillis(ttl))
                                    .retryCount(retries));
                }
            }
        }
    }

    private static void contend(List<Redlock> both, UnaryOperator<LeaseRequest> change) {
        List<CompletableFuture<Optional<Lease>>> attempts = both.stream()
                .map(redlock -> redlock.acquireAsync(change.apply(redlock.request("orders")))
                        .exceptionally(CallTimeoutsIT::noneIfTooSlow))
                .toList();
        List<Lease> leases =
                attempts.stream().flatMap(attempt -> attempt.join().stream()).toList();
        assertThat(leases.stream().filter(Lease::isValid).count()).isLessThanOrEqualTo(1);
        leases.forEach(Lease::close);
    }

    /** A busy machine may take longer for the answers than the shortest ttl lasts. */
    private static Optional<Lease> noneIfTooSlow(Throwable failure) {
        assertThat(failure).isInstanceOf(QuorumUnreachableException.class);
        return Optional.empty();
    }

    @Test
    void namesTheOptionThatHasAnInvalidTime(RedisNodes nodes) {
        Redlock redlock = connect(three(nodes));
        LeaseRequest request = redlock.request("orders");

        assertRefused("timeout", () -> request.timeout(Duration.ofMillis(-1)));
        assertRefused("retryCount", () -> request.retryCount(-2));
        assertRefused("maxHold", () -> request.maxHold(Duration.ZERO));
        assertRefused("ttl", () -> redlock.acquire(request.ttl(Duration.ofMillis(-1))));
        assertRefused("ttl", () -> redlock.acquire(request.ttl(Duration.ZERO)));
        assertRefused("maxTtl", () -> redlock.acquire(request.ttl(Duration.ofDays(1))));
    }

    private static void assertRefused(String option, Callable<?> call) {
        assertThatThrownBy(call::call)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(option);
    }
}
