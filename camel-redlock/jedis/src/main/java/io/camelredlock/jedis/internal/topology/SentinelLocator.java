// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.options.NodeAddress;
import io.camelredlock.jedis.internal.options.NodesOptionEntry;
import io.camelredlock.jedis.internal.topology.MajorityMaster.MasterTerm;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Finds the master of a node that Sentinels monitor, and follows its fail-overs. It takes the master that a majority of
 * a fixed list of Sentinels names, because a single one may still name the old master.
 */
public final class SentinelLocator extends WitnessedLocator {

    private final List<WitnessPoller<SentinelView>> sentinels;
    private final SentinelVotes votes;
    private final AddressProbe probe;
    private final Set<NodeAddress> asked = new HashSet<>();

    public SentinelLocator(NodesOptionEntry group, TopologySettings settings) {
        super(group, "", settings);
        this.votes = new SentinelVotes(group.addresses(), settings.engine().longestHold());
        this.probe = new AddressProbe(settings, this::wakeNode);
        this.sentinels = group.addresses().stream()
                .map(address -> new WitnessPoller<>(
                        address, true, settings, new SentinelQuery(group, settings, this::refresh), this::asked))
                .toList();
    }

    @Override
    public void refresh() {
        sentinels.forEach(WitnessPoller::hurry);
    }

    @Override
    public void close() {
        super.close();
        probe.close();
        sentinels.forEach(WitnessPoller::close);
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
    Binding bind(MasterTerm term) {
        return new ProbedBinding(super.bind(term));
    }

    private synchronized boolean accepts(MasterAddress master, String runId) {
        return votes.accepts(master, runId);
    }

    private synchronized void asked(
            WitnessPoller<SentinelView> sentinel, @Nullable SentinelView view, long askedNanos) {
        if (view != null) {
            votes.answered(sentinel.address(), view);
        }
        asked.add(sentinel.address());
        count(votes.reports(), asked.size() == sentinels.size());
    }

    /**
     * A binding that also probes the master's address. Sentinels may name a service or a host name, which can pass to
     * another server within one epoch (S-D2).
     */
    private final class ProbedBinding implements Binding {

        private final Binding named;
        private final AddressProbe.Watch watch;

        ProbedBinding(Binding named) {
            this.named = named;
            this.watch = probe.watch(named.master().address());
        }

        @Override
        public MasterAddress master() {
            return named.master();
        }

        @Override
        public OptionalLong askedNanos() {
            return named.askedNanos();
        }

        @Override
        public OptionalLong checkedNanos() {
            long asked = named.askedNanos().orElseThrow();
            long probed = watch.checkedNanos().orElse(asked);
            return OptionalLong.of(probed - asked < 0 ? probed : asked);
        }

        @Override
        public void checkSoon() {
            refresh();
            watch.hurry();
        }

        @Override
        public String explain(String cause) {
            return named.explain(cause);
        }

        @Override
        public void connected(String runId) {
            if (!accepts(master(), runId)) {
                throw new JedisConnectionException("the Sentinels name the master by different addresses, and this"
                        + " one leads the member to another server");
            }
            named.connected(runId);
            watch.connected(runId);
        }

        @Override
        public boolean isValid() {
            return named.isValid() && watch.isValid();
        }
    }
}
