// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.connection.ProblemLog;
import io.camelredlock.jedis.internal.options.NodeAddress;
import io.camelredlock.jedis.internal.options.NodesOptionEntry;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Discovers all nodes of one Redis Cluster, and asks them as <i>witnesses</i> which master owns each <i>cell</i>. The
 * cells are the three hash slots that act as our nodes, and one question serves all three (S-K2). Safe for use by
 * several threads.
 */
public final class ClusterWitnesses {

    private static final int MOST_DESCRIBED = 9;
    private static final String SHARED_MASTER =
            "one master owns several of the slots 2727, 8193 and 13650, so its fail-over ends all leases;"
                    + " move them to three shards";

    private final NodesOptionEntry uri;
    private final TopologySettings settings;
    private final List<CellLocator> cells;
    private final ClusterVotes votes;
    private final Map<NodeAddress, WitnessPoller<ClusterView>> witnesses = new LinkedHashMap<>();
    private final ProblemLog log;
    private final Set<ClusterCell> closed = new HashSet<>();
    private volatile String advice = "";

    public ClusterWitnesses(NodesOptionEntry uri, TopologySettings settings) {
        this.uri = uri;
        this.settings = settings;
        this.cells = Stream.of(ClusterCell.values()).map(CellLocator::new).toList();
        this.votes = new ClusterVotes(uri.addresses(), settings.engine().shortestMaxTtl());
        this.log = new ProblemLog(uri.toString(), "is short of nodes", "has all its nodes again");
    }

    public MasterLocator locator(ClusterCell cell) {
        return cells.get(List.of(ClusterCell.values()).indexOf(cell));
    }

    private synchronized void asked(WitnessPoller<ClusterView> witness, @Nullable ClusterView view, long askedNanos) {
        NodeAddress address = witness.address();
        if (!witness.equals(witnesses.get(address))) {
            return;
        }
        boolean isCountDue = view == null ? votes.failed(address) : votes.answered(address, view, askedNanos);
        if (isCountDue) {
            recount();
        }
    }

    private void recount() {
        votes.update(settings.now());
        discover();
        boolean isComplete = hasAskedAll();
        cells.forEach(locator -> locator.count(votes.reports(locator.cell), isComplete));
        if (isComplete) {
            advise();
        }
    }

    private boolean hasAskedAll() {
        return witnesses.keySet().stream().noneMatch(votes::isPending);
    }

    private void advise() {
        String shortage = shortage();
        if (shortage.isEmpty()) {
            log.over();
        } else {
            log.failing(shortage, settings.now());
        }
        List<MasterAddress> masters = masters();
        boolean sharesMaster = Set.copyOf(masters).size() < masters.size();
        if (sharesMaster) {
            log.mentionOnce(SHARED_MASTER);
        }
        advice = Stream.of(shortage, sharesMaster ? SHARED_MASTER : "")
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /**
     * Explains that too few nodes of the cluster answer. Failed nodes stay in the count, or two majorities might not
     * share a node, so the operator must remove them.
     */
    private String shortage() {
        List<String> silent = votes.silentIds();
        if (silent.isEmpty()) {
            return "";
        }
        int size = votes.size();
        return (size - silent.size()) + " of " + size + " cluster nodes answer, and locks need " + (size / 2 + 1)
                + "; start the others, or send CLUSTER FORGET to all nodes for each that is gone for good ("
                + silent.stream().limit(MOST_DESCRIBED).collect(Collectors.joining(", "))
                + (silent.size() > MOST_DESCRIBED ? " and more)" : ")");
    }

    /**
     * Begins to ask the nodes that the cluster has announced. Once all is well it stops asking the configured
     * addresses, which are usually other names of the same nodes.
     */
    private void discover() {
        if (closed.size() == cells.size()) {
            return;
        }
        Set<NodeAddress> wanted = new HashSet<>(votes.toAsk());
        if (votes.isAmbiguous() || masters().size() < cells.size()) {
            wanted.addAll(uri.addresses());
            // A name that once led to a node outside the cluster may lead to the right one by now.
            seeds().forEach(WitnessPoller::reconnect);
        }
        seeds().map(WitnessPoller::address).filter(votes::isPending).forEach(wanted::add);
        witnesses.forEach((address, witness) -> {
            if (!wanted.contains(address)) {
                witness.close();
                votes.forget(address);
            }
        });
        witnesses.keySet().retainAll(wanted);
        wanted.forEach(
                address -> witnesses.computeIfAbsent(address, this::newWitness).start());
    }

    private Stream<WitnessPoller<ClusterView>> seeds() {
        return uri.addresses().stream().filter(witnesses::containsKey).map(witnesses::get);
    }

    private WitnessPoller<ClusterView> newWitness(NodeAddress address) {
        return new WitnessPoller<>(
                address.announcedVia(uri.addresses()),
                uri.addresses().contains(address),
                settings,
                new ClusterQuery(uri.tls(), settings.credentials()),
                this::asked);
    }

    private List<MasterAddress> masters() {
        return cells.stream()
                .flatMap(cell -> cell.term().stream())
                .map(MajorityMaster.MasterTerm::master)
                .toList();
    }

    private synchronized void hurry() {
        witnesses.values().forEach(WitnessPoller::hurry);
        discover();
    }

    private synchronized void closeCell(ClusterCell cell) {
        closed.add(cell);
        if (closed.size() == cells.size()) {
            witnesses.values().forEach(WitnessPoller::close);
        }
    }

    private synchronized String disagreement(CellLocator locator) {
        votes.update(settings.now());
        String answers = witnesses.values().stream()
                .sorted(Comparator.comparing(witness -> witness.address().toString()))
                .limit(MOST_DESCRIBED)
                .map(witness -> witness.describe(votes.describe(witness.address(), locator.cell)))
                .collect(Collectors.joining("; ", " (", ")"));
        if (votes.isAmbiguous()) {
            return "its addresses lead to more than one Redis Cluster" + answers + "; list nodes of one cluster only";
        }
        String shortage = hasAskedAll() ? shortage() : "";
        // Whether the cluster may announce addresses that this member cannot reach. It does not if one of them works,
        // or if the member has reached this master before.
        boolean mayBeMisannounced = !shortage.isEmpty()
                && !locator.hasReachedMaster()
                && votes.toAsk().stream()
                        .filter(address -> !uri.addresses().contains(address))
                        .map(witnesses::get)
                        .allMatch(witness -> witness == null || witness.isFailing());
        return "no majority of the cluster's nodes names a master for slot " + locator.cell.slot()
                + (shortage.isEmpty() ? "" : ": " + shortage) + answers
                + (mayBeMisannounced
                        ? "; if clients need other addresses (Docker, NAT), " + locator.announceAdvice()
                        : "")
                + (shortage.isEmpty() || locator.hasReachedMaster() ? "" : portAdvice());
    }

    /**
     * Advises to open the announced ports that fail and are not configured. A service may announce nodes on a port that
     * its user has never heard of, as ElastiCache Serverless does with 6380.
     */
    private String portAdvice() {
        Set<Integer> configured =
                uri.addresses().stream().map(NodeAddress::port).collect(Collectors.toSet());
        String ports = witnesses.values().stream()
                .filter(WitnessPoller::isFailing)
                .map(witness -> witness.address().port())
                .filter(port -> !configured.contains(port))
                .distinct()
                .sorted()
                .limit(MOST_DESCRIBED)
                .map(String::valueOf)
                .collect(Collectors.joining(" or "));
        return ports.isEmpty() ? "" : "; if a firewall or security group closes port " + ports + ", open it";
    }

    private final class CellLocator extends WitnessedLocator {

        private final ClusterCell cell;

        CellLocator(ClusterCell cell) {
            super(uri, cell.tag(), settings);
            this.cell = cell;
        }

        @Override
        public void refresh() {
            hurry();
        }

        @Override
        public String remark() {
            return advice;
        }

        @Override
        public void close() {
            super.close();
            closeCell(cell);
        }

        @Override
        String disagreement() {
            return ClusterWitnesses.this.disagreement(this);
        }

        @Override
        String announceAdvice() {
            return "set cluster-announce-ip and cluster-announce-port";
        }
    }
}
