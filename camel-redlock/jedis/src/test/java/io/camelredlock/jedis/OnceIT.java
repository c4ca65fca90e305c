// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.testkit.Direction;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two engines with default options do work once on one Redis. */
@Tag("thorough")
final class OnceIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private NodeLinks linksOfB;
    private Redlock engineA;
    private Redlock engineB;
    private Once a;
    private Once b;

    @BeforeEach
    void connect(RedisNodes nodes) {
        linksOfB = nodes.links();
        engineA = connect(nodes.addresses());
        engineB = connect(linksOfB.addresses());
        a = new Once(engineA, "orders");
        b = new Once(engineB, "orders");
    }

    private static Redlock connect(String nodes) {
        Redlock engine = JedisRedlock.connect(
                JedisOptions.builder().nodes(nodes).clusterId("shared").build(),
                RedlockOptions.builder().build());
        await().pollInterval(Duration.ofMillis(10)).until(engine::hasQuorum);
        return engine;
    }

    @AfterEach
    void close() {
        engineA.close();
        engineB.close();
    }

    @Test
    void runsAKeyOnceUntilItIsForgotten() throws Exception {
        String key = "long ".repeat(1_000);

        assertThat(a.run(key, (lease, signal) -> "a")).contains("a");
        assertThat(b.run(key, (lease, signal) -> "b")).isEmpty();
        assertThat(new Once(engineB, "bills").isDone(key)).isFalse();

        assertThat(b.forget(key)).isTrue();
        assertThat(b.run(key, (lease, signal) -> "b")).contains("b");
        a.clear();
        assertThat(a.run(key, (lease, signal) -> "a")).contains("a");
    }

    @Test
    void aNewKeyTakesThreeScriptCalls(RedisNodes nodes) throws Exception {
        int keys = 200;
        long before = nodes.get(0).calls("evalsha");
        for (int key = 0; key < keys; key++) {
            assertThat(a.run("key " + key, (lease, signal) -> "a")).contains("a");
        }

        assertThat((nodes.get(0).calls("evalsha") - before) / (double) keys)
                .as("calls per key, periodic checks included")
                .isBetween(2.9, 3.5);
    }

    @Test
    void aDuplicateTakesAGrantAndItsReleaseButNoRead(RedisNodes nodes) throws Exception {
        int keys = 200;
        assertThat(Once.finishAll(claims(keys))).isEmpty();
        await().until(() -> nodes.get(0).keys("redlock-once:*").isEmpty());
        long before = nodes.get(0).calls("evalsha");
        for (int key = 0; key < keys; key++) {
            assertThat(b.begin("key " + key)).isEmpty();
        }

        assertThat((nodes.get(0).calls("evalsha") - before) / (double) keys).isLessThan(2.5);
    }

    @Test
    void aDuplicateRenewsItsMark(RedisNodes nodes) throws Exception {
        a.begin("7").orElseThrow().finish();
        nodes.get(0).command("PEXPIRE", "redlock-done:orders:7", "3600000");

        assertThat(b.begin("7")).isEmpty();

        await().until(() ->
                nodes.get(0).pttl("redlock-done:orders:7") > Duration.ofDays(6).toMillis());
    }

    @Test
    void claimsOfSeveralNamesFinishTogether() throws Exception {
        Once bills = new Once(engineA, "bills");

        assertThat(Once.finishAll(
                        List.of(a.begin("1").orElseThrow(), bills.begin("2").orElseThrow())))
                .isEmpty();

        assertThat(List.of(a.isDone("1"), a.isDone("2"), bills.isDone("1"), bills.isDone("2")))
                .containsExactly(true, false, false, true);
    }

    @Test
    void closingManyClaimsLeavesAnAbandonedOneToExpire(RedisNodes nodes) throws Exception {
        List<Once.Claim> claims = claims(3);
        claims.get(1).lease().abandon();

        Once.closeAll(claims);

        assertThat(nodes.get(0).keys("redlock-once:*", "redlock-done:*")).containsExactly("redlock-once:orders:key 1");
    }

    @Test
    void aCheckThatThrowsEndsTheWaitAndKeepsNoLease() throws Exception {
        Once.Claim first = a.begin("7").orElseThrow();

        assertThatThrownBy(() -> b.begin("7", () -> {
                    first.close();
                    await().until(() -> engineB.leases() == 1);
                    throw new IllegalStateException("enough");
                }))
                .hasMessage("enough");

        await().until(() -> engineB.leases() == 0);
    }

    private List<Once.Claim> claims(int count) throws Exception {
        List<Once.Claim> claims = new ArrayList<>();
        for (int key = 0; key < count; key++) {
            claims.add(a.begin("key " + key).orElseThrow());
        }
        return claims;
    }

    @Test
    void workThatThrowsLeavesTheKeyFree() throws Exception {
        assertThatThrownBy(() -> a.run("7", (lease, signal) -> {
                    throw new IOException();
                }))
                .isInstanceOf(IOException.class);

        assertThat(b.tryBegin("7")).isPresent();
    }

    @Test
    void workThatReturnsAfterALossIsNotMarked() {
        assertThatThrownBy(() -> a.run("7", (lease, signal) -> {
                    lease.abandon();
                    return "stopped early";
                }))
                .isInstanceOf(LeaseLostException.class);

        assertThat(b.isDone("7")).isFalse();
    }

    @Test
    void aKeyInProgressIsNeitherFreeNorDone() throws Exception {
        try (Once.Claim claim = a.begin("7").orElseThrow()) {
            assertThat(b.tryBegin("7")).isEmpty();
            assertThat(b.isDone("7")).isFalse();
            assertThatThrownBy(() -> b.timeout(Duration.ofMillis(100)).begin("7"))
                    .isInstanceOf(TimeoutException.class);
            FutureTask<Optional<Once.Claim>> waiting = new FutureTask<>(() -> b.begin("7"));
            new Thread(waiting).start();
            await().until(() -> engineB.waiters() == 1);

            assertThat(claim.finish()).isTrue();

            assertThat(waiting.get()).isEmpty();
        }
        await().until(() -> REDIS.nodes().get(0).keys("redlock-once:*").isEmpty());
    }

    @Test
    void aPollReadsAgainUnderItsLease() throws Exception {
        try (Redlock slow = JedisRedlock.connect(
                JedisOptions.builder()
                        .nodes(linksOfB.addresses())
                        .clusterId("shared")
                        .build(),
                RedlockOptions.builder().nodeTimeout(Duration.ofMillis(2_500)).build())) {
            engineB.close();
            Once polling = new Once(slow, "orders");
            Once.Claim claim = a.begin("7").orElseThrow();
            await().ignoreExceptions().until(() -> !polling.isDone("7"));
            long answered = linksOfB.to(0).replyBytes();
            linksOfB.to(0).delay(Direction.REPLIES, Duration.ofMillis(700));
            FutureTask<Optional<Once.Claim>> poll = new FutureTask<>(() -> polling.tryBegin("7"));
            new Thread(poll).start();
            await().pollInterval(Duration.ofMillis(5))
                    .until(() -> linksOfB.to(0).replyBytes() > answered);

            claim.finish();
            linksOfB.delay(Duration.ZERO);

            assertThat(poll.get()).isEmpty();
        }
    }

    @Test
    void aLeaseThatEndsBeforeTheWorkStartsIsAcquiredAgain() throws Exception {
        a.begin("7").orElseThrow().close(); // The key is no longer new, so the lease can end during the read.
        linksOfB.to(0).delay(Direction.REPLIES, Duration.ofMillis(250));
        FutureTask<Optional<Once.Claim>> beginning = new FutureTask<>(() -> b.begin("7"));
        new Thread(beginning).start();
        await().pollInterval(Duration.ofMillis(1)).until(() -> engineB.leases() == 1);

        engineB.beforeCheckpoint();
        engineB.afterRestore();
        linksOfB.delay(Duration.ZERO);

        assertThat(beginning.get().orElseThrow().lease().isValid()).isTrue();
    }

    @Test
    void refusesInvalidOptionsByName() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Once(engineA, "a:b"))
                .withMessageContaining("name");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> a.retention(Duration.ZERO))
                .withMessageContaining("retention");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> a.maxHold(Duration.ZERO))
                .withMessageContaining("maxHold");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> a.timeout(Duration.ofMillis(-1)))
                .withMessageContaining("timeout");
    }
}
