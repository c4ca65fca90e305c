// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.NodeTrust;
import io.camelredlock.core.internal.time.Timers;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.NodeLists;
import java.util.Random;

/** The nodes of a model, for tests of a part of the engine. */
final class ModelNodeGroup {

    private ModelNodeGroup() {}

    static NodeGroup of(ModelCluster cluster) {
        ClientClock clock = new ClientClock(cluster.time(), 1);
        Environment environment = new Environment(clock, clock, Runnable::run, new Random(1), () -> {});
        NodeLists lists = NodeLists.of(cluster.member("a").links());
        RedlockOptions options = RedlockOptions.defaults();
        Timers timers = new Timers(environment);
        NodeTrust trust = new NodeTrust(lists, options, clock);
        return new NodeGroup(lists, options, trust, timers, environment);
    }
}
