// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;

/** The servers of one series of {@link EventCosts}, and the events that hit the first master. */
final class Deployment implements AutoCloseable {

    enum Topology {
        ONE_SERVER,
        /** A master and its replica behind an address that follows the master, as in a managed Redis. */
        ONE_ADDRESS,
        THREE_NODES,
        SENTINEL,
        THREE_SHARDS
    }

    enum Event {
        /** All servers have just started. */
        NEW_SERVER,
        /** All servers have run for longer than any lease, and have never served a lock. */
        UNUSED_SERVER,
        /** The leader ends without a release. No server fails. */
        LEADER_CRASH,
        /** The master is killed and starts again at once, without its data. */
        RESTART,
        /** The master is killed. Sentinels and clusters notice that after two seconds; an address moves at once. */
        FAILOVER,
        /** {@code FAILOVER} behind an address, or {@code SENTINEL FAILOVER}. */
        PLANNED_FAILOVER,
        /** The master freezes for seven seconds, which is too short for a fail-over. */
        PAUSE,
        /** The master evicts every key that has an expiry. */
        EVICTION,
        FLUSH
    }

    private static final Duration PAUSE_LENGTH = Duration.ofSeconds(7);

    private final Topology topology;
    private final RedisNodes nodes;
    private final RedisNode master;
    private final FaultProxy movingAddress;

    Deployment(Topology topology, boolean failsOver) {
        this.topology = topology;
        this.nodes = start(topology, failsOver);
        this.master = nodes.get(0);
        this.movingAddress = master.newProxy();
        if (topology == Topology.ONE_ADDRESS) {
            nodes.get(1).command("REPLICAOF", master.host(), Integer.toString(master.port()));
        }
    }

    private static RedisNodes start(Topology topology, boolean failsOver) {
        RedisNodes.Builder servers = RedisNodes.builder()
                .unknown()
                .failureTimeout(Duration.ofSeconds(failsOver ? 2 : 15))
                .arguments("--maxmemory", "100mb", "--maxmemory-policy", "volatile-lru");
        return switch (topology) {
            case ONE_SERVER -> servers.nodes(1).start();
            case ONE_ADDRESS -> servers.nodes(2).start();
            case THREE_NODES -> servers.nodes(3).start();
            case SENTINEL -> servers.sentinel().start();
            case THREE_SHARDS -> servers.cluster().start();
        };
    }

    /** The value of the option {@code nodes}. */
    String address() {
        return topology == Topology.ONE_ADDRESS ? movingAddress.address() : nodes.addresses();
    }

    void inject(Event event) throws InterruptedException {
        switch (event) {
            case NEW_SERVER, UNUSED_SERVER -> throw new IllegalStateException(event + " happens at the start");
            case LEADER_CRASH -> {}
            case RESTART -> restart();
            case FAILOVER -> failOver();
            case PLANNED_FAILOVER -> handOver();
            case PAUSE -> pause();
            case EVICTION -> evict();
            case FLUSH -> master.flush();
        }
    }

    RedisNode master() {
        return master;
    }

    /**
     * Promotes the replica behind the address. The action runs before the address moves, so the new master misses its
     * writes.
     */
    void failOverAround(Runnable action) {
        RedisNode next = nodes.get(1);
        next.command("REPLICAOF", "NO", "ONE");
        action.run();
        movingAddress.moveTo(next);
        master.command("REPLICAOF", next.host(), Integer.toString(next.port()));
    }

    private void restart() {
        master.kill();
        if (topology == Topology.THREE_SHARDS) {
            master.restart(); // A node of a cluster needs its configuration file.
        } else {
            master.restartEmpty();
        }
    }

    private void failOver() {
        master.kill();
        if (topology == Topology.ONE_ADDRESS) {
            nodes.get(1).command("REPLICAOF", "NO", "ONE");
            movingAddress.moveTo(nodes.get(1));
        } else if (topology != Topology.THREE_NODES) {
            nodes.replication().awaitPromotion(master);
        }
    }

    private void handOver() throws InterruptedException {
        if (topology == Topology.SENTINEL) {
            nodes.replication().failOver(0);
            return;
        }
        master.command("FAILOVER");
        while (!nodes.get(1).info("role").equals("master")) {
            Thread.sleep(20);
        }
        movingAddress.moveTo(nodes.get(1));
    }

    private void pause() throws InterruptedException {
        master.freeze();
        Thread.sleep(PAUSE_LENGTH.toMillis());
        master.thaw();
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
