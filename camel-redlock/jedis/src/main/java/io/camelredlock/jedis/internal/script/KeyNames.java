// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.Resource;
import io.camelredlock.core.Resource.Space;
import io.camelredlock.jedis.internal.connection.NodeSettings;

/**
 * Names all keys (S-N1). A lock has a key for its token, and a <i>meta hash</i> for its fencing counter and holder. The
 * two share a hash slot, and no two resources share a key. Immutable.
 */
public final class KeyNames {

    private static final String META = ":meta";

    /** Replaces {@link #META} where that would collide with the meta hash of another key. */
    private static final String ODD_META = ":meta~";

    private final String cellTag;
    private final String locks;
    private final String leaderships;
    private final String node;
    private final String works;
    private final String marks;

    public KeyNames(String keyPrefix) {
        this(keyPrefix, "");
    }

    public KeyNames(NodeSettings settings) {
        this(settings.jedis().keyPrefix(), settings.cellTag());
    }

    /**
     * In a Redis Cluster, the node's hash tag comes first in every key, so that braces in a prefix or name cannot
     * change the slot (S-K1).
     */
    KeyNames(String keyPrefix, String cellTag) {
        this.cellTag = cellTag;
        String base = keyPrefix.endsWith(":") ? keyPrefix.substring(0, keyPrefix.length() - 1) : keyPrefix;
        String named = base.isEmpty() ? "redlock" : base;
        this.locks = cellTag + keyPrefix;
        this.leaderships = cellTag + named + "-leader:";
        this.node = cellTag + named + "-node:";
        this.works = cellTag + named + "-once:";
        this.marks = cellTag + named + "-done:";
    }

    /** The key that stores the token. The channel for its releases has the same name. */
    public String own(Resource resource) {
        String space = switch (resource.space()) {
            case LOCK -> locks;
            case LEADERSHIP -> leaderships;
            case MEMBERS -> node;
            case ONCE -> works;
            case MARK -> marks;
        };
        return space + resource.name();
    }

    /**
     * The key that a script needs besides the resource's own: the hash with a lock's fencing counter, or the counter by
     * which a name's marks of finished work are cleared (S-W5).
     */
    String companion(Resource resource, String own) {
        if (resource.space() != Space.MARK) {
            return meta(own);
        }
        int colon = own.indexOf(':', marks.length());
        return colon < 0 ? own : own.substring(0, colon);
    }

    /** The key of the meta hash, which keeps a lock's fencing counter and the end of its last grant. */
    public String meta(String own) {
        return cellTag + plainMeta(own.substring(cellTag.length()));
    }

    private static String plainMeta(String own) {
        if (HashSlot.isTagged(own)) {
            // Whether the key is nothing but a hash tag, such as "{x}". Its usual meta hash, "{x}:meta", already
            // belongs to the key "x".
            boolean isOnlyTag = own.startsWith("{") && own.indexOf('}') == own.length() - 1;
            return own + (isOnlyTag ? ODD_META : META);
        }
        if (own.indexOf('}') < 0) {
            return "{" + own + "}" + META;
        }
        return "{" + HashSlot.twin(own) + "}" + own + ODD_META; // The key's own brace would end the tag too early.
    }

    /** The key of the settings that all clients must share. */
    public String config() {
        return node + "config";
    }

    /** The key of the marker, which identifies the node's present data set (S-T2). */
    String marker() {
        return node + "marker";
    }

    /** The key of the Sentinels' or the cluster's configuration epoch in which the marker was written (S-M3). */
    String epoch() {
        return node + "epoch";
    }

    /** The key of the server's count of evicted keys, and of when that last changed (S-T6). */
    String evictions() {
        return node + "evictions";
    }

    /**
     * The key of the ledger, which outlives the keys of single locks. It keeps lower bounds of the fencing counters,
     * and on a server that evicts also the unreleased grants (S-G).
     */
    String ledger() {
        return node + "ledger";
    }

    /** The key of the sorted set with the end of each mark that has no expiry (S-W11). */
    String markEnds() {
        return node + "mark-ends";
    }

    /** The key of the settings that clients report to each other. */
    String clients() {
        return node + "clients";
    }

    /**
     * Refuses a resource whose key could collide with an internal key.
     *
     * @throws IllegalArgumentException names the resource and the rule
     */
    public void check(Resource resource) {
        String own = own(resource);
        if ((own.endsWith(META) || own.endsWith(ODD_META)) && HashSlot.isTagged(own.substring(cellTag.length()))) {
            throw refused(resource, "with a hash tag in braces it must not end with '" + META + "'");
        }
        if (resource.space() == Space.LOCK && own.startsWith(leaderships)) {
            throw refused(resource, "its key would start with '" + leaderships + "'");
        }
        if (own.startsWith(node)) {
            throw refused(resource, "its key would start with '" + node + "'");
        }
    }

    private static IllegalArgumentException refused(Resource resource, String rule) {
        return new IllegalArgumentException("resource " + resource + " is reserved: " + rule);
    }
}
