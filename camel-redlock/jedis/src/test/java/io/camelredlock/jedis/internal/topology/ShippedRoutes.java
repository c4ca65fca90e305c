// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelStore;
import io.camelredlock.core.model.Routes;
import io.camelredlock.core.model.ServerData;
import io.camelredlock.jedis.internal.script.LuaData;
import java.util.List;

/**
 * Connects simulated clients to model servers by the shipped decisions about Sentinels, clusters, addresses and
 * evictions.
 */
public final class ShippedRoutes implements Routes {

    private final ServerData kind;

    /**
     * The servers run the shipped scripts if the system property {@code simulation.lua} is set, and otherwise their
     * faster model.
     */
    public ShippedRoutes() {
        this(Boolean.getBoolean("simulation.lua") ? new LuaData() : new ModelStore());
    }

    public ShippedRoutes(ServerData kind) {
        this.kind = kind;
    }

    @Override
    public ServerData newData() {
        return kind.empty();
    }

    @Override
    public void trustMarker(ModelNode link, boolean mayCallInfo) {
        link.inspect(new SimulatedInfo(mayCallInfo));
    }

    @Override
    public void follow(List<ModelGroup> groups, List<ModelNode> links, ClientClock clock, RedlockOptions options) {
        ModelGroup.Kind kind = groups.get(0).kind();
        if (kind == ModelGroup.Kind.CLUSTER) {
            new SimulatedCluster(groups, links, clock, options).start();
            return;
        }
        for (int node = 0; node < groups.size(); node++) {
            if (kind == ModelGroup.Kind.SENTINEL) {
                new SimulatedSentinels(groups.get(node), links.get(node), clock, options).start();
            } else {
                new SimulatedAddress(groups.get(node), links.get(node), clock, options).start();
            }
        }
    }

    @Override
    public void compareModes(ModelGroup group, ModelNode link, ClientClock clock, RedlockOptions options) {
        link.confirmBy(new SimulatedModes(group, link, clock, options));
    }

    @Override
    public void checkEvictions(ModelNode link) {
        link.inspect(new SimulatedEvictions(link));
    }
}
