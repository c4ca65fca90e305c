// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Redlock;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A caller leaves while its attempt waits for a hung node. The next caller gets the lock although it has little time.
 */
@Tag("slow")
@Tag("lengthy")
final class LeavingCallerIT {

    private static final String KEY = Engines.key("orders");

    enum Leaving {
        CANCELLED,
        INTERRUPTED,
        TIMED_OUT
    }

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(3);

    @RegisterExtension
    final Engines engines = new Engines();

    @ParameterizedTest
    @CsvSource({"CANCELLED, 0", "CANCELLED, 20", "INTERRUPTED, 0", "INTERRUPTED, 20", "TIMED_OUT, 0", "TIMED_OUT, 20"})
    void tryLockSucceeds(Leaving how, long millis, RedisNodes nodes) throws Exception {
        Redlock redlock = engines.connected(nodes, Duration.ofSeconds(10));
        RedisNode granting = nodes.all().get(0);
        RedisNode contested = nodes.all().get(1);
        contested.command("SET", KEY, "a rival");
        nodes.all().get(2).freeze();
        long reads = contested.calls("hmget");

        leave(how, redlock, () -> {
            Engines.await().until(() -> granting.command("EXISTS", KEY).equals(1L));
            // The rival stays until its node has refused. Otherwise the caller could get the lock before it leaves.
            Engines.await().until(() -> contested.calls("hmget") > reads);
            contested.command("DEL", KEY);
        });

        Lock lock = redlock.lock("orders");
        assertThat(millis == 0 ? lock.tryLock() : lock.tryLock(millis, TimeUnit.MILLISECONDS))
                .isTrue();
        lock.unlock();
    }

    private static void leave(Leaving how, Redlock redlock, Runnable meanwhile) {
        if (how == Leaving.INTERRUPTED) {
            FutureTask<?> call = new FutureTask<>(() -> redlock.acquire(redlock.request("orders")));
            Thread caller = new Thread(call);
            caller.start();
            meanwhile.run();
            caller.interrupt();
            assertThatThrownBy(call::get).hasCauseInstanceOf(InterruptedException.class);
            return;
        }
        CompletableFuture<?> call = redlock.acquireAsync(redlock.request("orders"));
        meanwhile.run();
        if (how == Leaving.CANCELLED) {
            assertThat(call.cancel(true)).isTrue();
        } else {
            assertThatThrownBy(call.orTimeout(1, TimeUnit.MILLISECONDS)::get)
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(TimeoutException.class);
        }
    }
}
