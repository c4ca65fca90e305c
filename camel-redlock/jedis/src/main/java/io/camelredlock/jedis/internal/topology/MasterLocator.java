// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.options.NodeAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Tells one node to which server it must connect, and when a fail-over has made its connection unsafe to use. It finds
 * the master by a plain address, through Sentinels or in a Redis Cluster, and keeps checking it in the background. Safe
 * for use by several threads.
 */
public interface MasterLocator {

    /** The name of the node. It does not change with a fail-over. */
    String name();

    /** Registers the action that wakes the node whenever its connection may no longer lead to the master. */
    void onChange(Runnable wakeUp);

    /**
     * Chooses the master for a new command connection. May wait for the first answers of the Sentinels or cluster
     * nodes.
     *
     * @throws JedisConnectionException says why no master is known (S-M8)
     */
    Binding bind();

    /** Asks the Sentinels or cluster nodes again soon, because the master refused a command (S-M7, S-K2). */
    default void refresh() {}

    /** Advice for the operator about the topology; empty if there is none. */
    default String remark() {
        return "";
    }

    /**
     * How long other members may still use the former master after a promotion; zero behind Sentinels and in a cluster
     * (S-D3).
     */
    default Duration failoverLag() {
        return Duration.ZERO;
    }

    void close();

    /** The permission to use one connection to one master. */
    interface Binding {

        MasterAddress master();

        default NodeAddress address() {
            return master().address();
        }

        /** Reports the run id of the server that the connection reached; empty if the server hides it. */
        default void connected(String runId) {}

        /** Whether the node may still send commands on this connection. Cheap. */
        boolean isValid();

        /**
         * When the client began to ask the Sentinels or cluster nodes that last named this master (S-M1); empty for a
         * plain address.
         */
        default OptionalLong askedNanos() {
            return OptionalLong.empty();
        }

        /** The start of the latest check that found this master; empty if its address never moves (S-P). */
        default OptionalLong checkedNanos() {
            return askedNanos();
        }

        /** Brings the next check forward. */
        default void checkSoon() {}

        /**
         * The masters that this member has found behind a plain address (S-D4); empty behind Sentinels and in a
         * cluster.
         */
        default Optional<AddressHistory> history() {
            return Optional.empty();
        }

        /** Adds to the cause of a failed connect where the address came from. */
        default String explain(String cause) {
            return cause;
        }
    }
}
