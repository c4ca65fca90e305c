// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.RedisNode;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/** A member that works under locks as its library's manual shows it, with default options. */
interface LockingMember extends AutoCloseable {

    /** Waits up to 30 s for the lock, works, and releases it. Throws if the library reports any failure. */
    void call(String lock, Callable<?> work) throws Exception;

    boolean leads();

    @Override
    void close();

    /** Calls {@code use}, and competes for one leadership. */
    record OnEngine(Redlock engine, LeaderElection election) implements LockingMember {

        static OnEngine connect(String address, Takeover mode) {
            Redlock engine = JedisRedlock.connect(
                    JedisOptions.builder().nodes(address).build(),
                    RedlockOptions.builder().takeover(mode).build());
            LeaderElection election = engine.election("boss", new ElectionListener() {});
            election.start();
            return new OnEngine(engine, election);
        }

        @Override
        public void call(String lock, Callable<?> work) throws Exception {
            engine.use(engine.request(lock), (lease, signal) -> work.call());
        }

        @Override
        public boolean leads() {
            return election.isLeader();
        }

        @Override
        public void close() {
            engine.close();
        }
    }

    /** Takes an {@code RLock} that the watchdog extends. Redisson has no election. */
    record OnRedisson(RedissonClient client) implements LockingMember {

        static OnRedisson connect(Deployment servers) {
            Config config = new Config();
            switch (servers.topology()) {
                case ONE_SERVER, CACHE, ONE_ADDRESS ->
                    config.useSingleServer().setAddress("redis://" + servers.address());
                case SENTINEL ->
                    config.useSentinelServers().setMasterName("mymaster").setSentinelAddresses(sentinels(servers));
                case THREE_MASTERS, THREE_SHARDS ->
                    throw new IllegalArgumentException("Redisson has deprecated its RedLock");
            }
            return new OnRedisson(Redisson.create(config));
        }

        private static List<String> sentinels(Deployment servers) {
            return servers.nodes().replication().witnesses().stream()
                    .map(RedisNode::address)
                    .map("redis://"::concat)
                    .toList();
        }

        @Override
        public void call(String name, Callable<?> work) throws Exception {
            RLock lock = client.getLock(name);
            if (!lock.tryLock(RedlockOptions.DEFAULT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new TimeoutException(name + " is taken");
            }
            try {
                work.call();
            } finally {
                lock.unlock();
            }
        }

        @Override
        public boolean leads() {
            return false;
        }

        @Override
        public void close() {
            client.shutdown(0, 1, TimeUnit.SECONDS);
        }
    }
}
