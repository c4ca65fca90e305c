// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.clients;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.RedisNodes;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The engine of this project. */
public final class Engine implements LockClient {

    public static final String NAME = "camel-redlock";

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final String name;
    private final Redlock redlock;

    public Engine(String name, RedisNodes nodes, RedlockOptions options) {
        this(name, connect(nodes, options));
    }

    /** Waits until every node votes. */
    public Engine(String name, Redlock redlock) {
        this.name = name;
        this.redlock = redlock;
        awaitAllNodes(redlock);
    }

    /** A new engine that has not waited for any node. */
    public static Redlock connect(RedisNodes nodes, RedlockOptions options) {
        return JedisRedlock.connect(
                JedisOptions.builder().nodes(nodes.addresses()).build(), options);
    }

    /** Until every node votes. */
    public static void awaitAllNodes(Redlock redlock) {
        while (!Set.copyOf(redlock.nodeConditions().values()).equals(Set.of("ok"))) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    public Redlock redlock() {
        return redlock;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Runnable acquire(int caller) {
        Lease lease = redlock.tryAcquire(Callers.resource(this, caller)).orElseThrow(Callers::refused);
        return lease::release;
    }

    @Override
    public Runnable lock(String resource) throws InterruptedException {
        Lease lease = redlock.acquire(redlock.request(resource).timeout(LeaseRequest.FOREVER))
                .orElseThrow();
        return lease::release;
    }

    @Override
    public void hold(String resource) throws InterruptedException {
        if (redlock.acquire(redlock.request(resource).autoExtend(true)).isEmpty()) {
            throw Callers.refused();
        }
    }

    @Override
    public void close() {
        redlock.close();
    }
}
