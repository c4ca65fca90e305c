// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

/**
 * The three hash slots of a Redis Cluster that act as nodes, called <i>cells</i>. Any even layout of three or more
 * shards puts them on different masters (S-K1).
 */
public enum ClusterCell {
    FIRST("{um}", 2727),
    SECOND("{sm}", 8193),
    THIRD("{pm}", 13_650);

    private final String tag;
    private final int slot;

    ClusterCell(String tag, int slot) {
        this.tag = tag;
        this.slot = slot;
    }

    /** The hash tag with which all keys of the cell begin. */
    public String tag() {
        return tag;
    }

    int slot() {
        return slot;
    }
}
