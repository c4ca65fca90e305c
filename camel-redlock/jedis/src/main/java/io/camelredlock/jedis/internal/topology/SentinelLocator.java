// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the master that a majority of a fixed list of Sentinels names. */
public final class SentinelLocator extends WitnessedLocator {

    private final NodeUri group;
    private final List<Witness<SentinelView>> sentinels;

    public SentinelLocator(NodeUri group, TopologySettings settings) {
        super(group.name(), settings);
        this.group = group;
        this.sentinels = group.addresses().stream()
                .map(address -> new Witness<>(
                        address, settings, new SentinelQuery(group, settings, this::refresh), this::recount))
                .toList();
    }

    @Override
    public void refresh() {
        sentinels.forEach(Witness::hurry);
    }

    @Override
    public void close() {
        super.close();
        sentinels.forEach(Witness::close);
    }

    @Override
    String disagreement() {
        return sentinels.stream()
                .map(sentinel -> sentinel.describe(this::describe))
                .collect(Collectors.joining("; ", "no majority of the Sentinels names a master (", ")"));
    }

    @Override
    String announceAdvice() {
        return "correct 'sentinel monitor' and set replica-announce-ip and replica-announce-port";
    }

    private synchronized void recount() {
        boolean isComplete = sentinels.stream().noneMatch(Witness::isPending);
        count(
                views().filter(view -> view.objection(this::isListed).isEmpty())
                        .map(SentinelView::report)
                        .toList(),
                isComplete);
    }

    private String describe(SentinelView view) {
        if (addressesOf(view.report().witnessId()) > 1) {
            return "another listed address leads to the same Sentinel";
        }
        String objection = view.objection(this::isListed);
        return objection.isEmpty() ? "last named " + view.report().master() : objection;
    }

    private boolean isListed(SentinelView.Peer peer) {
        return group.addresses().contains(peer.address()) || addressesOf(peer.id()) > 0;
    }

    private long addressesOf(String sentinelId) {
        return views().filter(view -> view.report().witnessId().equals(sentinelId))
                .count();
    }

    private Stream<SentinelView> views() {
        return sentinels.stream().flatMap(sentinel -> sentinel.view().stream());
    }
}
