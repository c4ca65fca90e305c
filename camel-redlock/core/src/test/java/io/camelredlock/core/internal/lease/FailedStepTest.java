// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** One Error at any moment of a lease has no lasting effect. */
class FailedStepTest {

    private static final Duration TTL = Duration.ofSeconds(3);
    private static final int READINGS = 40;

    private final ModelCluster cluster = new ModelCluster(3);
    private final ClientClock clock = new ClientClock(cluster.time(), 1);
    private final Redlock redlock = engine();
    private int readingsLeft;
    private int failures;

    private Redlock engine() {
        List<ModelNode> links = new ArrayList<>();
        cluster.servers().forEach(server -> links.add(new ModelNode(cluster.time(), clock, server)));
        RedlockOptions options = RedlockOptions.builder().ttl(TTL).build();
        links.forEach(link -> link.checkEvery(options.maxTtl().dividedBy(4)));
        return new Redlock(
                links, options, new Environment(new Failing(), clock, Runnable::run, new Random(1), () -> {}));
    }

    /** Throws once, at the chosen reading. */
    private final class Failing implements Ticker {
        @Override
        public long nanos() {
            if (--readingsLeft == 0) {
                throw new InternalError("injected");
            }
            return clock.nanos();
        }

        @Override
        public long wallMillis() {
            return clock.wallMillis();
        }
    }

    private Lease hold() {
        LeaseRequest request = redlock.request("orders").autoExtend(true);
        Lease lease = cluster.await(redlock.acquireAsync(request)).orElseThrow();
        cluster.pass(Duration.ofMillis(100));
        return lease;
    }

    /**
     * Makes the call and lets time pass, while the chosen clock reading throws. Returns null if the call itself threw.
     */
    private @Nullable CompletionStage<?> during(int reading, Supplier<CompletionStage<?>> call) {
        readingsLeft = reading;
        @Nullable CompletionStage<?> told = null;
        try {
            told = call.get();
        } catch (InternalError injected) {
            // the exception informs the caller
        }
        try {
            cluster.pass(TTL.dividedBy(2));
        } catch (InternalError injected) { // on a node's thread, outside of any lease: one answer is lost
            cluster.pass(TTL.dividedBy(2));
        }
        failures += readingsLeft <= 0 ? 1 : 0;
        readingsLeft = 0;
        return told;
    }

    /** Whether the caller got a result or an exception. */
    private static boolean isTold(@Nullable CompletionStage<?> told) {
        return told == null || told.toCompletableFuture().isDone();
    }

    @Test
    void extendsAndHealsAfterAFailedStep() {
        for (int reading = 1; reading < READINGS; reading++) {
            Lease lease = hold();
            cluster.servers().get(2).delete(Resource.lock("orders"));

            @Nullable CompletionStage<?> extended = during(reading, () -> lease.extendAsync(TTL));

            assertThat(isTold(extended))
                    .as("extension told, reading %d", reading)
                    .isTrue();
            cluster.pass(TTL.multipliedBy(3));
            assertThat(lease.loss()).as("reading %d", reading).isEmpty();
            assertThat(cluster.holders("orders")).as("reading %d", reading).isEqualTo(3);
            cluster.await(lease.releaseAsync());
            cluster.pass(Duration.ofMillis(10));
        }
        assertThat(failures).isPositive();
    }

    @Test
    void aReleaseStillFreesTheLock() {
        for (int reading = 1; reading < READINGS; reading++) {
            Lease lease = hold();

            @Nullable CompletionStage<?> released = during(reading, lease::releaseAsync);

            assertThat(isTold(released)).as("release told, reading %d", reading).isTrue();
            assertThat(cluster.holders("orders")).as("reading %d", reading).isZero();
        }
        assertThat(failures).isPositive();
    }

    @Test
    void aVerificationIsAnswered() {
        for (int reading = 1; reading < READINGS; reading++) {
            Lease lease = hold();

            @Nullable CompletionStage<?> verified = during(reading, lease::verifyAsync);

            assertThat(isTold(verified)).as("verification, reading %d", reading).isTrue();
            cluster.await(lease.releaseAsync());
            cluster.pass(Duration.ofMillis(10));
        }
        assertThat(failures).isPositive();
    }

    @Test
    void anAdoptionEndsAndLeavesNothing() {
        ModelCluster.Member giver = cluster.member("giver");
        for (int reading = 1; reading < READINGS; reading++) {
            Lease given = cluster.tryAcquire(giver, "orders").orElseThrow();
            String handover = cluster.await(given.handoverAsync(TTL));

            @Nullable CompletionStage<?> adopted = during(reading, () -> redlock.adoptAsync(handover, as -> as));

            assertThat(isTold(adopted)).as("adoption told, reading %d", reading).isTrue();
            cluster.pass(TTL.multipliedBy(2));
            assertThat(cluster.holders("orders")).as("reading %d", reading).isZero();
        }
        assertThat(failures).isPositive();
    }
}
