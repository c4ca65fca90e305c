// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.options.NodeAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects what the nodes of a Redis Cluster say about its masters. It decides which answers belong to the member's
 * cluster, whom to ask, and at which address a master is reached (S-K2). Not thread-safe.
 */
final class ClusterVotes {

    /**
     * How often the answers are counted in each round of questions. A count reads every node's answer, so a fixed
     * number keeps that work linear in the size of the cluster.
     */
    private static final int COUNTS_PER_ROUND = 8;

    private record Answer(NodeAddress address, ClusterView view, long askedNanos) {}

    private final List<NodeAddress> seeds;
    private final long maxAgeNanos;
    private final Map<NodeAddress, Answer> answers = new LinkedHashMap<>();
    private final Set<NodeAddress> failing = new HashSet<>();
    private final Map<String, NodeAddress> reachedAt = new HashMap<>();
    private Map<String, Set<NodeAddress>> nodes = Map.of();
    private Set<NodeAddress> fresh = Set.of();
    private List<NodeAddress> ownCluster = List.of();
    private Set<NodeAddress> toAsk = Set.of();
    private boolean isAmbiguous;
    private boolean hasChanged;
    private int uncounted;
    private long merges;

    /** {@code maxAge}: how long after a question its answer can support a lease (S-M2). */
    ClusterVotes(List<NodeAddress> seeds, Duration maxAge) {
        this.seeds = seeds;
        this.maxAgeNanos = maxAge.toNanos();
    }

    /** Takes the latest answer from an address, and returns whether it is time to {@link #update} and count. */
    boolean answered(NodeAddress address, ClusterView view, long askedNanos) {
        Answer before = answers.put(address, new Answer(address, view, askedNanos));
        hasChanged |= failing.remove(address);
        hasChanged |= before == null || !before.view().equals(view);
        return countAnswer() || (before != null && !before.view().owners().equals(view.owners()));
    }

    /** Like {@link #answered}, for a question without an answer. The previous answer counts until it is too old. */
    boolean failed(NodeAddress address) {
        hasChanged |= failing.add(address);
        return countAnswer();
    }

    private boolean countAnswer() {
        uncounted++;
        return uncounted > fresh.size() / COUNTS_PER_ROUND;
    }

    /** Drops the answer from an address that the member no longer asks. */
    void forget(NodeAddress address) {
        answers.remove(address);
        failing.remove(address);
        hasChanged = true;
    }

    /** Brings all results up to date. It merges the nodes' views only if one has changed or expired. */
    void update(long nowNanos) {
        uncounted = 0;
        Set<NodeAddress> usable = new LinkedHashSet<>();
        for (Answer answer : answers.values()) {
            if (nowNanos - answer.askedNanos() < maxAgeNanos
                    && !answer.view().owners().isEmpty()) {
                usable.add(answer.address());
            }
        }
        if (hasChanged || !usable.equals(fresh)) {
            hasChanged = false;
            fresh = usable;
            merge();
        }
    }

    /** Returns which master each node of the member's cluster names for this hash slot. */
    List<WitnessReport> reports(ClusterCell cell) {
        List<WitnessReport> reports = new ArrayList<>();
        for (Answer answer : answersAt(isAmbiguous ? List.of() : ownCluster)) {
            ClusterView view = answer.view();
            ClusterView.Owner owner = view.owners().get(cell);
            NodeAddress address = owner == null ? null : reachedAt.get(owner.id());
            if (owner != null && address != null) {
                MasterAddress master = new MasterAddress(address, owner.epoch());
                reports.add(
                        new WitnessReport(view.selfId(), master, view.nodes().size(), answer.askedNanos()));
            }
        }
        return reports;
    }

    /** The addresses at which to ask the cluster's nodes. */
    Set<NodeAddress> toAsk() {
        return toAsk;
    }

    /** Whether the first question to this address has had no result yet. */
    boolean isPending(NodeAddress address) {
        return !answers.containsKey(address) && !failing.contains(address);
    }

    /** Whether the configured addresses lead to more than one cluster. */
    boolean isAmbiguous() {
        return isAmbiguous;
    }

    /** The number of nodes that the cluster lists, failed ones included. */
    int size() {
        return nodes.size();
    }

    /** The ids of the listed nodes that have given no usable answer lately. */
    List<String> silentIds() {
        Set<String> silent = new HashSet<>(nodes.keySet());
        answersAt(ownCluster).forEach(answer -> silent.remove(answer.view().selfId()));
        return silent.stream().sorted().toList();
    }

    /** Tells an operator what the node at this address last said. */
    String describe(NodeAddress address, ClusterCell cell) {
        Answer answer = answers.get(address);
        if (answer == null) {
            return "no answer yet";
        }
        ClusterView.Owner owner = answer.view().owners().get(cell);
        return owner == null ? "knows no owner" : "last named node " + owner.id() + " (epoch " + owner.epoch() + ")";
    }

    /** How often the views were merged, which takes time in proportion to the square of the cluster's size. */
    long merges() {
        return merges;
    }

    /**
     * Merges the nodes' views, and keeps to one cluster. The address of a dead node may pass to a node of another
     * cluster, whose majority must not choose our master. Only a configured address can introduce a new cluster, and
     * only after the known one has fallen silent.
     */
    private void merge() {
        merges++;
        List<Answer> configured =
                answersAt(seeds.stream().filter(fresh::contains).toList());
        Set<String> ids = nodes.keySet();
        if (!configured.isEmpty() && answersKnowing(ids).isEmpty()) {
            ids = configured.getFirst().view().nodes().keySet();
        }
        List<Answer> ownAnswers = answersKnowing(ids);
        ownCluster = ownAnswers.stream().map(Answer::address).toList();
        isAmbiguous = !ownAnswers.containsAll(configured);
        if (!ownAnswers.isEmpty()) {
            nodes = announced(ownAnswers);
            chooseAddresses(ownAnswers);
        }
    }

    private List<Answer> answersKnowing(Set<String> ids) {
        return answersAt(fresh).stream()
                .filter(answer ->
                        !Collections.disjoint(ids, answer.view().nodes().keySet()))
                .toList();
    }

    /**
     * Takes each node's addresses from the others, so the member stops asking a node that they have all forgotten. A
     * node of which no other answers keeps the address at which it was asked.
     */
    private static Map<String, Set<NodeAddress>> announced(List<Answer> ownAnswers) {
        Set<String> answering =
                ownAnswers.stream().map(answer -> answer.view().selfId()).collect(Collectors.toSet());
        Map<String, Set<NodeAddress>> announced = new HashMap<>();
        for (Answer answer : ownAnswers) {
            ClusterView view = answer.view();
            view.nodes().forEach((id, addresses) -> {
                if (!id.equals(view.selfId())) {
                    announced.computeIfAbsent(id, _ -> new LinkedHashSet<>()).addAll(addresses);
                }
            });
        }
        for (Answer answer : ownAnswers) {
            ClusterView view = answer.view();
            if (view.nodes().keySet().stream().filter(answering::contains).count() == 1) {
                announced.putIfAbsent(view.selfId(), Set.of(answer.address()));
            }
        }
        return announced;
    }

    /**
     * Asks each node at one address: the one at which it answers, or else the first announced one that has not failed.
     */
    private void chooseAddresses(List<Answer> ownAnswers) {
        Map<NodeAddress, String> ids = new HashMap<>();
        ownAnswers.stream()
                .filter(answer -> !failing.contains(answer.address()))
                .forEach(answer -> ids.put(answer.address(), answer.view().selfId()));
        toAsk = new HashSet<>();
        Map<String, NodeAddress> before = Map.copyOf(reachedAt);
        reachedAt.clear();
        nodes.forEach((id, addresses) -> {
            List<NodeAddress> working = addresses.stream()
                    .filter(address -> id.equals(ids.get(address)))
                    .toList();
            Optional<NodeAddress> chosen = keeping(before.get(id), working.isEmpty() ? addresses : working);
            if (!working.isEmpty()) {
                toAsk.add(chosen.orElseThrow());
            } else if (tryInTurn(addresses) && addresses.size() > 1) {
                return; // It is too early to tell which of its addresses works.
            }
            chosen.ifPresent(address -> reachedAt.put(id, address));
        });
    }

    /**
     * Chooses the address of a master. The present one stays if it is among the best, because another would make the
     * node reconnect.
     */
    private static Optional<NodeAddress> keeping(@Nullable NodeAddress present, Collection<NodeAddress> best) {
        return present != null && best.contains(present)
                ? Optional.of(present)
                : best.stream().findFirst();
    }

    /** Asks up to the first address that has had no result yet, and returns whether there is one. */
    private boolean tryInTurn(Set<NodeAddress> addresses) {
        for (NodeAddress address : addresses) {
            toAsk.add(address);
            if (isPending(address)) {
                return true;
            }
        }
        return false;
    }

    private List<Answer> answersAt(Iterable<NodeAddress> addresses) {
        List<Answer> found = new ArrayList<>();
        for (NodeAddress address : addresses) {
            Answer answer = answers.get(address);
            if (answer != null) {
                found.add(answer);
            }
        }
        return found;
    }
}
