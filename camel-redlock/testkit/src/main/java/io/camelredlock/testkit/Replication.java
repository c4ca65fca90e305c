// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import java.time.Duration;
import java.util.List;

/**
 * Controls the fail-overs of Sentinel groups or of a Redis Cluster. A <i>shard</i> is one master with one replica: a
 * Sentinel group, or a range of the cluster's slots. Shards are numbered from 0.
 *
 * <pre>{@code
 * RedisNode old = replication.master(0);
 * replication.isolate(old); // or old.kill(), or old.freeze()
 * RedisNode promoted = replication.awaitPromotion(old);
 * replication.heal();
 * }</pre>
 *
 * <p>Methods that wait fail after a minute. Only one thread at a time may inject faults.
 */
public interface Replication {

    /** Returns the server that a majority of the witnesses names as master. Waits until there is such a majority. */
    RedisNode master(int shard);

    /** Returns the server of the shard that is not its {@link #master}. */
    RedisNode replica(int shard);

    /** Returns the configuration epoch of the {@link #master}. */
    long epoch(int shard);

    /**
     * Returns all masters and replicas in a fixed order: shard {@code n} has the indexes {@code 2n} and {@code 2n + 1}.
     */
    List<RedisNode> servers();

    /** Returns the servers that name the masters: the three Sentinels, or all nodes of the cluster. */
    List<RedisNode> witnesses();

    /**
     * Cuts a master off from its replica and from the witnesses, but not from its clients. It keeps accepting writes,
     * even in a cluster, so the shard has two writable masters after the promotion.
     */
    void isolate(RedisNode master);

    /**
     * Undoes {@link #isolate}. A cluster demotes a replaced master at once. Sentinels take about ten seconds, and a
     * {@link #failOver} within that time names the old master again although it has never been a replica.
     */
    void rejoin(RedisNode server);

    /** Waits until the witnesses have replaced this master, and returns the new one. */
    RedisNode awaitPromotion(RedisNode oldMaster);

    /**
     * Fails a shard over by hand ({@code SENTINEL FAILOVER} or {@code CLUSTER FAILOVER}) and returns the new master.
     */
    RedisNode failOver(int shard);

    /** Thaws, restarts and rejoins all servers, then waits until all witnesses agree and all replicas are in sync. */
    void heal();

    /**
     * Kills a Sentinel and starts it with a new configuration file, as Helm charts do. The file names this master at
     * epoch 0.
     *
     * @throws IllegalStateException in a cluster
     */
    void restartSentinel(int index, RedisNode master);

    /**
     * Waits until every witness reports at least this uptime. An engine ignores Sentinels that are younger than its
     * longest hold.
     */
    void awaitUptime(Duration uptime);
}
