// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.connection.NodeAddress;
import io.camelredlock.jedis.internal.connection.TroubleLog;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Discovers and asks all nodes of one Redis Cluster, once for all three cells (S-K2). Safe for use by several threads. */
public final class ClusterWitnesses {

    private static final int MOST_DESCRIBED = 9;

    private final NodeUri uri;
    private final TopologySettings settings;
    private final List<CellLocator> cells;
    private final Map<NodeAddress, Witness<ClusterView>> witnesses = new LinkedHashMap<>();
    private final TroubleLog trouble;
    private final Set<Cell> closed = new HashSet<>();
    private Set<String> nodeIds = Set.of();
    private volatile boolean isAmbiguous;
    private volatile String remark = "";

    public ClusterWitnesses(NodeUri uri, TopologySettings settings) {
        this.uri = uri;
        this.settings = settings;
        this.cells = Stream.of(Cell.values()).map(CellLocator::new).toList();
        this.trouble = new TroubleLog(uri.toString(), "", "");
    }

    public MasterLocator locator(Cell cell) {
        return cells.get(List.of(Cell.values()).indexOf(cell));
    }

    private synchronized void recount() {
        identify();
        discover();
        boolean isComplete = !isPending(witnesses.keySet());
        List<ClusterView> views = isAmbiguous ? List.of() : ownViews();
        for (CellLocator locator : cells) {
            locator.count(
                    views.stream()
                            .flatMap(view -> view.report(locator.cell).stream())
                            .toList(),
                    isComplete);
        }
        List<Master> masters = masters();
        remark = Set.copyOf(masters).size() == masters.size()
                ? ""
                : "one master owns several of the slots 2727, 8193 and 13650, so its fail-over ends all leases;"
                        + " move them to three shards";
        if (!remark.isEmpty()) {
            trouble.mentionOnce(remark);
        }
    }

    /**
     * Keeps to one cluster. The address of a dead node may pass to a node of another cluster, whose majority must not give a
     * mandate. Only a configured address can introduce a new cluster, and only after the known one has fallen silent.
     */
    private void identify() {
        List<ClusterView> configured = freshViews(uri.addresses()).toList();
        List<ClusterView> own = ownViews();
        if (!own.isEmpty()) {
            nodeIds = own.stream().flatMap(view -> view.nodeIds().stream()).collect(Collectors.toSet());
        } else if (!configured.isEmpty()) {
            nodeIds = Set.copyOf(configured.get(0).nodeIds());
        }
        isAmbiguous = !configured.stream().allMatch(this::isOwn);
    }

    /** Drops the configured addresses once all is well: they are usually other names of nodes that are asked anyway. */
    private void discover() {
        if (closed.size() == cells.size()) {
            return;
        }
        Set<NodeAddress> wanted = new HashSet<>();
        ownViews().forEach(view -> wanted.addAll(view.witnesses()));
        if (isAmbiguous || isPending(uri.addresses()) || masters().size() < cells.size()) {
            wanted.addAll(uri.addresses());
            wanted.addAll(witnesses.keySet());
        }
        witnesses.forEach((address, witness) -> {
            if (!wanted.contains(address)) {
                witness.close();
            }
        });
        witnesses.keySet().retainAll(wanted);
        wanted.forEach(
                address -> witnesses.computeIfAbsent(address, this::newWitness).start());
    }

    private Witness<ClusterView> newWitness(NodeAddress address) {
        return new Witness<>(address, settings, new ClusterQuery(address, settings.credentials()), this::recount);
    }

    private boolean isPending(Collection<NodeAddress> addresses) {
        return witnessesAt(addresses).anyMatch(Witness::isPending);
    }

    private List<ClusterView> ownViews() {
        return freshViews(witnesses.keySet()).filter(this::isOwn).toList();
    }

    private boolean isOwn(ClusterView view) {
        return !Collections.disjoint(nodeIds, view.nodeIds());
    }

    private Stream<ClusterView> freshViews(Collection<NodeAddress> addresses) {
        return witnessesAt(addresses)
                .flatMap(witness -> witness.view().stream())
                .filter(view ->
                        settings.isFresh(view.askedNanos()) && !view.reports().isEmpty());
    }

    private Stream<Witness<ClusterView>> witnessesAt(Collection<NodeAddress> addresses) {
        return addresses.stream().filter(witnesses::containsKey).map(witnesses::get);
    }

    private List<Master> masters() {
        return cells.stream()
                .flatMap(cell -> cell.mandate().stream())
                .map(MasterLocator.Binding::master)
                .toList();
    }

    private synchronized void hurry() {
        witnesses.values().forEach(Witness::hurry);
        discover();
    }

    private synchronized void closeCell(Cell cell) {
        closed.add(cell);
        if (closed.size() == cells.size()) {
            witnesses.values().forEach(Witness::close);
        }
    }

    private synchronized String describe(Cell cell) {
        Function<ClusterView, String> owner = view ->
                view.report(cell).map(report -> "last named " + report.master()).orElse("knows no owner");
        return witnesses.values().stream()
                .limit(MOST_DESCRIBED)
                .map(witness -> witness.describe(owner))
                .collect(Collectors.joining("; "));
    }

    private final class CellLocator extends WitnessedLocator {

        private final Cell cell;

        CellLocator(Cell cell) {
            super(uri.name() + cell.tag(), settings);
            this.cell = cell;
        }

        @Override
        public void refresh() {
            hurry();
        }

        @Override
        public String remark() {
            return remark;
        }

        @Override
        public void close() {
            super.close();
            closeCell(cell);
        }

        @Override
        String disagreement() {
            if (isAmbiguous) {
                return "its addresses lead to more than one Redis Cluster (" + describe(cell)
                        + "); list nodes of one cluster only";
            }
            return "no majority of the cluster's nodes names a master for slot " + cell.slot() + " (" + describe(cell)
                    + "); if clients need other addresses (Docker, NAT), " + announceAdvice();
        }

        @Override
        String announceAdvice() {
            return "set cluster-announce-ip and cluster-announce-port";
        }
    }
}
