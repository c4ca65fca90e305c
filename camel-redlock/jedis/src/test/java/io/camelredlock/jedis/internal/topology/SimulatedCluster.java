// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.jedis.internal.options.NodeAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Feeds {@link ClusterVotes} with the answers of six model nodes, all of which the client lists. */
final class SimulatedCluster extends SimulatedWitnesses {

    private static final List<ClusterCell> CELLS = List.of(ClusterCell.values());
    private static final List<NodeAddress> NODES = SimulatedSentinels.addresses("node", 6);
    private static final Map<String, List<NodeAddress>> BY_ID =
            NODES.stream().collect(Collectors.toMap(NodeAddress::host, List::of));

    private final List<ModelGroup> groups;
    private final ClientClock clock;
    private final ClusterVotes votes;
    private final List<Route> routes = new ArrayList<>();
    private final @Nullable ClusterView[] views = new ClusterView[NODES.size()];
    private final int[] epochSums = new int[NODES.size()];

    SimulatedCluster(List<ModelGroup> groups, List<ModelNode> links, ClientClock clock, RedlockOptions options) {
        super(groups.get(0), clock, options);
        this.groups = groups;
        this.clock = clock;
        this.votes = new ClusterVotes(NODES, options.shortestMaxTtl());
        for (int cell = 0; cell < groups.size(); cell++) {
            routes.add(new Route(groups.get(cell), links.get(cell), cell));
        }
    }

    /** Builds a new view only when an epoch has risen, which saves much time. */
    @Override
    Runnable answer(int witness, long askedNanos) {
        int epochSum = 0;
        for (ModelGroup group : groups) {
            epochSum += group.witnesses().get(witness).named().epoch();
        }
        ClusterView last = views[witness];
        ClusterView view = last != null && epochSum == epochSums[witness] ? last : view(witness);
        views[witness] = view;
        epochSums[witness] = epochSum;
        return () -> votes.answered(NODES.get(witness), view, askedNanos);
    }

    private ClusterView view(int witness) {
        Map<ClusterCell, ClusterView.Owner> owners = new HashMap<>();
        for (int cell = 0; cell < groups.size(); cell++) {
            ModelGroup.Master named = groups.get(cell).witnesses().get(witness).named();
            String id = NODES.get(routes.get(cell).number(named)).host();
            owners.put(CELLS.get(cell), new ClusterView.Owner(id, Integer.toString(named.epoch())));
        }
        return new ClusterView(NODES.get(witness).host(), BY_ID, owners);
    }

    @Override
    void failed(int witness) {
        votes.failed(NODES.get(witness));
    }

    @Override
    void count() {
        votes.update(clock.nanos());
        for (int cell = 0; cell < routes.size(); cell++) {
            routes.get(cell).count(votes.reports(CELLS.get(cell)));
        }
    }
}
