// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.clients;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.redisson.Redisson;
import org.redisson.RedissonRedLock;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/** Redisson's RedLock over one client for each node, with Redisson's defaults. */
public final class RedissonRedLocks implements LockClient {

    public static final String NAME = "Redisson";

    private static final long TTL_SECONDS = 10;

    /** Long enough for one frozen node. */
    private static final long TIMEOUT_SECONDS = 60;

    private final List<RedissonClient> clients;

    RedissonRedLocks(String addresses) {
        clients = Stream.of(addresses.split(",")).map(RedissonRedLocks::client).toList();
    }

    private static RedissonClient client(String address) {
        Config config = new Config();
        config.useSingleServer().setAddress("redis://" + address);
        config.setLockWatchdogTimeout(3 * EXTEND_PERIOD.toMillis()); // it extends after a third
        return Redisson.create(config);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Runnable acquire(int caller) {
        return lock(Callers.resource(this, caller));
    }

    @Override
    public void hold(String name) {
        clients.stream()
                .map(client -> client.getLock(name).lockAsync().toCompletableFuture())
                .toList()
                .forEach(CompletableFuture::join);
    }

    @Override
    @SuppressWarnings("deprecation") // Redisson has no other lock that needs only a majority of masters
    public Runnable lock(String name) {
        RLock[] locks = clients.stream().map(client -> client.getLock(name)).toArray(RLock[]::new);
        RLock all = locks.length == 1 ? locks[0] : new RedissonRedLock(locks);
        if (!tryLock(all)) {
            throw Callers.refused();
        }
        return all::unlock;
    }

    private static boolean tryLock(RLock lock) {
        try {
            return lock.tryLock(TIMEOUT_SECONDS, TTL_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }

    @Override
    public void close() {
        clients.forEach(client -> client.shutdown(0, 1, TimeUnit.SECONDS));
    }
}
