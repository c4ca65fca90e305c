// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.internal.connection.NodeAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Follows the master that a majority of a fixed list of Sentinels names. */
public final class SentinelLocator extends WitnessedLocator {

    private final List<Witness<SentinelView>> sentinels;
    private final SentinelVotes votes;
    private final Set<NodeAddress> asked = new HashSet<>();

    public SentinelLocator(NodeUri group, TopologySettings settings) {
        super(group, "", settings);
        RedlockOptions engine = settings.engine();
        this.votes = new SentinelVotes(group.addresses(), engine.longestMaxTtl().plus(engine.drift()));
        this.sentinels = group.addresses().stream()
                .map(address -> new Witness<>(
                        address, true, settings, new SentinelQuery(group, settings, this::refresh), this::asked))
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
    synchronized String disagreement() {
        return sentinels.stream()
                .map(sentinel -> sentinel.describe(votes.describe(sentinel.address())))
                .collect(Collectors.joining("; ", "no majority of the Sentinels names a master (", ")"));
    }

    @Override
    String announceAdvice() {
        return "correct 'sentinel monitor' and set replica-announce-ip and replica-announce-port";
    }

    @Override
    synchronized void requireNamed(Master master, String runId) {
        if (!votes.accepts(master, runId)) {
            throw new JedisConnectionException("the Sentinels name the master by different addresses, and this one"
                    + " leads to another server here");
        }
    }

    private synchronized void asked(Witness<SentinelView> sentinel, @Nullable SentinelView view, long askedNanos) {
        if (view != null) {
            votes.answered(sentinel.address(), view);
        }
        asked.add(sentinel.address());
        count(votes.reports(), asked.size() == sentinels.size());
    }
}
