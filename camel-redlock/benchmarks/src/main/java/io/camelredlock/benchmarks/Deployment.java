// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;

/** The servers of one case of {@link EventCosts} or {@link MemberEvents}, and the events that hit the first master. */
final class Deployment implements AutoCloseable {

    enum Topology {
        ONE_SERVER,
        /** One server that may evict keys with an expiry. */
        CACHE,
        /** A master and its replica behind an address that follows the master, as in a managed Redis. */
        ONE_ADDRESS,
        SENTINEL,
        THREE_MASTERS,
        THREE_SHARDS
    }

    enum Event {
        /** The server is killed, and starts again after a second with all its data. */
        RESTART(Topology.ONE_SERVER),
        EMPTY_RESTART(Topology.ONE_SERVER),
        FLUSH(Topology.ONE_SERVER),
        /** The server evicts every key that has an expiry. */
        EVICTION(Topology.CACHE),
        /** The server freezes for 15 s. */
        HANG(Topology.ONE_SERVER),
        /** No byte passes for 40 s, and then the old connections break. */
        NETWORK_OUTAGE(Topology.ONE_ADDRESS),
        /** The master is killed. The event lasts until most Sentinels name the new one. */
        SENTINEL_FAILOVER(Topology.SENTINEL),
        /** The master is killed. After 5 s the replica is promoted, and the address moves. */
        ADDRESS_FAILOVER(Topology.ONE_ADDRESS),
        /** The master hands over with {@code FAILOVER}. After 5 s the address moves, and the old connections break. */
        PLANNED_ADDRESS_FAILOVER(Topology.ONE_ADDRESS),
        EMPTY_RESTART_OF_ONE_MASTER(Topology.THREE_MASTERS),
        SHARD_FAILOVER(Topology.THREE_SHARDS);

        private final Topology topology;

        Event(Topology topology) {
            this.topology = topology;
        }

        Topology topology() {
            return topology;
        }
    }

    /** How long Sentinels, a cluster or a provider take to replace a master. */
    private static final Duration DETECTION = Duration.ofSeconds(5);

    private static final Duration RESTART = Duration.ofSeconds(1);
    private static final Duration HANG = Duration.ofSeconds(15);
    private static final Duration OUTAGE = Duration.ofSeconds(40);

    private final Topology topology;
    private final RedisNodes nodes;
    private final RedisNode master;
    private final FaultProxy movingAddress;

    Deployment(Topology topology) {
        this.topology = topology;
        this.nodes = start(topology);
        this.master = nodes.get(0);
        this.movingAddress = master.newProxy();
        if (topology == Topology.ONE_ADDRESS) {
            nodes.get(1).command("REPLICAOF", master.host(), Integer.toString(master.port()));
        }
    }

    private static RedisNodes start(Topology topology) {
        RedisNodes.Builder servers = RedisNodes.builder().unknown().failureTimeout(DETECTION);
        return switch (topology) {
            case ONE_SERVER -> servers.nodes(1).arguments("--appendonly", "yes").start();
            case CACHE ->
                servers.nodes(1)
                        .arguments("--maxmemory", "100mb", "--maxmemory-policy", "volatile-lru")
                        .start();
            case ONE_ADDRESS -> servers.nodes(2).start();
            case SENTINEL -> servers.sentinel().start();
            case THREE_MASTERS -> servers.nodes(3).start();
            case THREE_SHARDS -> servers.cluster().start();
        };
    }

    Topology topology() {
        return topology;
    }

    RedisNodes nodes() {
        return nodes;
    }

    /** The value of the option {@code nodes}. */
    String address() {
        return topology == Topology.ONE_ADDRESS ? movingAddress.address() : nodes.addresses();
    }

    /** Returns as soon as a client can reach a master again. */
    void inject(Event event) throws InterruptedException {
        switch (event) {
            case RESTART -> interrupt(master::kill, RESTART, master::restart);
            case EMPTY_RESTART, EMPTY_RESTART_OF_ONE_MASTER -> interrupt(master::kill, RESTART, master::restartEmpty);
            case FLUSH -> master.flush();
            case EVICTION -> evict();
            case HANG -> interrupt(master::freeze, HANG, master::thaw);
            case NETWORK_OUTAGE -> interrupt(movingAddress::cut, OUTAGE, this::restoreNetwork);
            case ADDRESS_FAILOVER -> interrupt(master::kill, DETECTION, this::moveAddress);
            case PLANNED_ADDRESS_FAILOVER -> interrupt(() -> master.command("FAILOVER"), DETECTION, this::moveAddress);
            case SENTINEL_FAILOVER, SHARD_FAILOVER -> {
                master.kill();
                nodes.replication().awaitPromotion(master);
            }
        }
    }

    private static void interrupt(Runnable begin, Duration length, Runnable end) throws InterruptedException {
        begin.run();
        Thread.sleep(length);
        end.run();
    }

    private void restoreNetwork() {
        movingAddress.reset();
        movingAddress.heal();
    }

    private void moveAddress() {
        nodes.get(1).command("REPLICAOF", "NO", "ONE");
        movingAddress.moveTo(nodes.get(1));
        movingAddress.reset();
    }

    private void evict() {
        if (master.evict() == 0) {
            throw new IllegalStateException("node " + master + " evicted nothing");
        }
    }

    @Override
    public void close() {
        movingAddress.close();
        nodes.close();
    }
}
