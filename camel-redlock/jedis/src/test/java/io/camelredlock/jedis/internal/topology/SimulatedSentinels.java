// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelWitness;
import io.camelredlock.jedis.internal.options.NodeAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Feeds {@link SentinelVotes} with the answers of model Sentinels. */
final class SimulatedSentinels extends SimulatedWitnesses {

    private static final List<NodeAddress> SENTINELS = addresses("sentinel", 5);
    private static final List<NodeAddress> SERVERS = addresses("server", 2);

    private final ModelGroup group;
    private final ClientClock clock;
    private final SentinelVotes votes;
    private final Route route;
    private final SentinelView.@Nullable Run[] runs = new SentinelView.Run[SENTINELS.size()];
    private final long[] startedNanos = new long[SENTINELS.size()];

    SimulatedSentinels(ModelGroup group, ModelNode link, ClientClock clock, RedlockOptions options) {
        super(group, clock, options);
        this.group = group;
        this.clock = clock;
        this.votes = new SentinelVotes(SENTINELS.subList(0, group.listed().size()), options.longestHold());
        this.route = new Route(group, link, 0);
    }

    /** Each address has its index as its port. */
    static List<NodeAddress> addresses(String kind, int count) {
        return IntStream.range(0, count)
                .mapToObj(port -> new NodeAddress(kind + port, port, false))
                .toList();
    }

    @Override
    Runnable answer(int witness, long askedNanos) {
        ModelWitness sentinel = group.witnesses().get(witness);
        NodeAddress address = SENTINELS.get(witness);
        MasterAddress master = new MasterAddress(
                SERVERS.get(route.number(sentinel.named())),
                Integer.toString(sentinel.named().epoch()));
        SentinelView view = new SentinelView(
                new WitnessReport(address.host(), master, group.listed().size(), askedNanos),
                run(witness, sentinel),
                askedNanos,
                master.address().host(),
                Duration.ofNanos(group.time().nanos() - sentinel.resetNanos()),
                peers(sentinel));
        return () -> votes.answered(address, view);
    }

    /** The client reads the run id and the uptime once for each connection. */
    private SentinelView.Run run(int witness, ModelWitness sentinel) {
        SentinelView.Run run = runs[witness];
        if (run == null || startedNanos[witness] != sentinel.startedNanos()) {
            startedNanos[witness] = sentinel.startedNanos();
            long uptime = group.time().nanos() / 1_000_000_000 - Math.floorDiv(sentinel.startedNanos(), 1_000_000_000);
            run = new SentinelView.Run("run" + sentinel.startedNanos(), uptime, clock.nanos());
            runs[witness] = run;
        }
        return run;
    }

    private List<SentinelView.Peer> peers(ModelWitness sentinel) {
        List<SentinelView.Peer> peers = new ArrayList<>();
        for (NodeAddress peer : SENTINELS) {
            Long hello = sentinel.lastHello(group.witnesses().get(peer.port()));
            if (hello != null) {
                peers.add(new SentinelView.Peer(peer.host(), peer, group.time().nanos() - hello, false));
            }
        }
        return peers;
    }

    @Override
    void count() {
        route.count(votes.reports());
    }
}
