// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.Resource;
import io.camelredlock.core.Resource.Space;

/**
 * The only place that knows what a resource is called on the nodes (S-N1). Its helper lies in the same hash slot, and no two
 * keys are the same. Immutable.
 */
public final class Keys {

    private static final String META = ":meta";

    /** Ends the helpers of keys for which {@link #META} would give one that another key has, too. */
    private static final String ODD_META = ":meta~";

    private final String cellTag;
    private final String locks;
    private final String leaderships;
    private final String node;

    public Keys(String keyPrefix) {
        this(keyPrefix, "");
    }

    /** The tag of a cell comes first in every key, so that braces in a prefix or name cannot change the slot (S-K1). */
    Keys(String keyPrefix, String cellTag) {
        this.cellTag = cellTag;
        String base = keyPrefix.endsWith(":") ? keyPrefix.substring(0, keyPrefix.length() - 1) : keyPrefix;
        String named = base.isEmpty() ? "redlock" : base;
        this.locks = cellTag + keyPrefix;
        this.leaderships = cellTag + named + "-leader:";
        this.node = cellTag + named + "-node:";
    }

    /** The key whose value is the token, and the channel that tells its release. */
    public String own(Resource resource) {
        String space =
                switch (resource.space()) {
                    case LOCK -> locks;
                    case LEADERSHIP -> leaderships;
                    case MEMBERS -> node;
                };
        return space + resource.name();
    }

    /** The hash beside it. */
    public String meta(String own) {
        return cellTag + plainMeta(own.substring(cellTag.length()));
    }

    private static String plainMeta(String own) {
        if (HashSlot.isTagged(own)) {
            // "{x}" whole: the plain form belongs to the key "x"
            boolean isOnlyTag = own.startsWith("{") && own.indexOf('}') == own.length() - 1;
            return own + (isOnlyTag ? ODD_META : META);
        }
        if (own.indexOf('}') < 0) {
            return "{" + own + "}" + META;
        }
        return "{" + HashSlot.twin(own) + "}" + own + ODD_META; // the brace would end a tag made of the key too early
    }

    /** What the node knows of the cluster it serves. */
    public String config() {
        return node + "config";
    }

    /** What tells one memory of the node from the next (S-T2). */
    String marker() {
        return node + "marker";
    }

    /** The configuration epoch that belongs to the marker (S-M3). */
    String epoch() {
        return node + "epoch";
    }

    /** The server's count of evicted keys, and when it last changed (S-T6). */
    String evictions() {
        return node + "evictions";
    }

    /** What the node's clients say of themselves. */
    String clients() {
        return node + "clients";
    }

    /**
     * Refuses a resource whose key could be one of ours.
     *
     * @throws IllegalArgumentException if so; names the resource and the rule
     */
    public void check(Resource resource) {
        String own = own(resource);
        if (HashSlot.isTagged(own.substring(cellTag.length())) && (own.endsWith(META) || own.endsWith(ODD_META))) {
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
