// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a {@link ModelServer} and the scripts that change them: a {@link ModelStore}, or in the Jedis module the
 * shipped Lua.
 */
public interface ServerData {

    /** A key that belongs to the node and to no lock. */
    enum NodeKey {
        FINGERPRINT,
        LEDGER,
        MEMBERS,
        ROLL
    }

    /**
     * How the server keeps the records of locks.
     *
     * @param releasedMillis how long a meta hash outlives a release
     * @param hasOnePage whether all names share a page of the ledger
     */
    record Records(long releasedMillis, boolean hasOnePage) {}

    ServerData copy();

    /** Data of the same kind without keys. */
    ServerData empty();

    /** Runs the script of the call, and publishes its notifications. */
    Answer run(Call call, Sender sender, ModelServer server);

    /** The part of a periodic check that may seal the node (S-G3). Returns {@link #sinceMillis}. */
    long checkSeal(boolean seals, Sender sender, ModelServer server);

    /** Replaces the marker if it is the expected one, and adds the time to the next (S-T2). */
    void replaceMarker(String expected, String next, long nowMillis);

    String marker();

    void mark(String text);

    /** The time since which the ledger lists every grant; 0 without a seal. */
    long sinceMillis();

    ModelStore.@Nullable Own own(Resource resource, long nowMillis);

    /** The member that the meta hash names; empty if there is none. */
    String holder(Resource resource);

    /** The token of the grant that was removed by force; empty if none was. */
    String forced(Resource resource);

    long counter(Resource resource);

    void setCounter(Resource resource, long value);

    void remove(Resource resource);

    void removeMeta(Resource resource);

    void evict(NodeKey key);

    /** Removes what has expired before the clock takes this step, as Redis does after a while. */
    void expire(long nowMillis, Duration step);
}
