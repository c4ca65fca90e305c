// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.RedlockOptions;
import java.util.List;

/** Gives the connections of a client their {@link ModelRoute}s. The tests of the Jedis module implement it with the shipped decisions. */
public interface Routes {

    /** For schedules whose servers are never replaced. */
    Routes NONE = (groups, links, clock, options) -> {
        throw new IllegalStateException("This schedule needs the routes of the Jedis module");
    };

    /** Makes each link follow the master of the group at the same index. */
    void follow(List<ModelGroup> groups, List<ModelNode> links, ClientClock clock, RedlockOptions options);
}
