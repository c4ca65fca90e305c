// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.switching;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.benchmarks.clients.Engine;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/** Follows src-docs/start/redisson.md from Redisson's locks. Both libraries use the same Redis and the same name. */
@Tag("slow")
@Tag("lengthy")
final class RedissonSwitchIT {

    @ParameterizedTest
    @CsvSource({
        "OLD, NESTED, 1",
        "NESTED, OLD, 1",
        "NESTED, NESTED, 1",
        "NESTED, NEW, 1",
        "NEW, NESTED, 1",
        "NESTED, NEW, 3"
    })
    void theReleasesOfOneDeploymentExcludeEachOther(Release ofHolder, Release ofWaiter, int nodes) {
        try (RedisNodes redis = RedisNodes.start(nodes);
                Orders holder = new Orders(ofHolder, redis);
                Orders waiter = new Orders(ofWaiter, redis)) {
            waiter.change("7", () -> {}); // so that a slow first call cannot pass for a wait
            CompletableFuture<String> order = new CompletableFuture<>();
            CompletableFuture<Void> second = order.thenAcceptAsync(id -> waiter.change(id, () -> {}));

            holder.change("7", () -> {
                order.complete("7");
                await().pollDelay(Duration.ofSeconds(1)).until(() -> true);
                assertThat(second).isNotDone();
            });

            assertThat(second).succeedsWithin(PATIENCE);
        }
    }

    @Test
    void aPlainSwitchHasTwoHolders() {
        try (RedisNodes redis = RedisNodes.start(1);
                Orders old = new Orders(Release.OLD, redis);
                Orders next = new Orders(Release.NEW, redis)) {
            old.change(
                    "7",
                    () -> assertThat(CompletableFuture.runAsync(() -> next.change("7", () -> {})))
                            .succeedsWithin(PATIENCE));
        }
    }

    private static final class Orders implements AutoCloseable {

        private final Release release;
        private final RedissonClient redisson;
        private final Redlock redlock;

        Orders(Release release, RedisNodes redis) {
            Config config = new Config();
            config.useSingleServer().setAddress("redis://" + redis.get(0).address());
            this.redisson = Redisson.create(config);
            this.redlock = Engine.connect(redis, RedlockOptions.builder().build());
            this.release = release;
        }

        void change(String id, Runnable work) {
            String name = "order-" + id;
            switch (release) {
                case OLD -> under(redisson.getLock(name), work);
                case NESTED -> underBoth(name, work);
                case NEW -> under(redlock.lock(name), work);
            }
        }

        void underBoth(String name, Runnable work) {
            under(redisson.getLock(name), () -> under(redlock.lock(name), work));
        }

        void under(Lock lock, Runnable work) {
            lock.lock();
            try {
                work.run();
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void close() {
            redlock.close();
            redisson.shutdown();
        }
    }
}
