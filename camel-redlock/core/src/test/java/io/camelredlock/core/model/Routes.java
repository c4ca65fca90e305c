// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.RedlockOptions;
import java.util.List;

/** Adds the decisions of the Jedis module to the connections of a client. The tests of that module implement it. */
public interface Routes {

    /** For schedules that need none of these decisions. */
    Routes NONE = new Routes() {};

    /** The data of a new server, which decides what scripts it runs. */
    default ServerData newData() {
        return new ModelStore();
    }

    /** Makes the link identify data as in {@code marker}, with or without the permission to call INFO (S-T9). */
    default void trustMarker(ModelNode link, boolean mayCallInfo) {
        throw new UnsupportedOperationException("Only the tests of the Jedis module can interpret hidden ids");
    }

    /** Makes each link follow the master of the group at the same index. */
    default void follow(List<ModelGroup> groups, List<ModelNode> links, ClientClock clock, RedlockOptions options) {
        throw new UnsupportedOperationException("Only the tests of the Jedis module can follow a master");
    }

    /** Makes the link exchange notes on takeover modes, and confirm its server for the roll call. */
    default void compareModes(ModelGroup group, ModelNode link, ClientClock clock, RedlockOptions options) {
        throw new UnsupportedOperationException("Only the tests of the Jedis module can compare takeover modes");
    }

    /** Makes the link check its server for evictions. */
    default void checkEvictions(ModelNode link) {
        throw new UnsupportedOperationException("Only the tests of the Jedis module can check for evictions");
    }
}
