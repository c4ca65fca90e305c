// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.options.NodesOptionEntry;
import io.camelredlock.jedis.internal.topology.MajorityMaster.MasterTerm;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Follows the master that a majority of witnesses names. The witnesses are the Sentinels of a group, or the nodes of a
 * Redis Cluster (S-M1).
 */
abstract class WitnessedLocator implements MasterLocator {

    private static final Logger LOG = LoggerFactory.getLogger(WitnessedLocator.class);

    private final NodesOptionEntry uri;
    private final String name;
    private final TopologySettings settings;
    private final MajorityMaster majority;
    private final CountDownLatch firstResult = new CountDownLatch(1);
    private volatile Runnable wakeUp = () -> {};
    private volatile @Nullable MasterAddress reached;

    WitnessedLocator(NodesOptionEntry uri, String cellTag, TopologySettings settings) {
        this.uri = uri;
        this.name = uri.name() + cellTag;
        this.settings = settings;
        this.majority = new MajorityMaster(settings.engine().shortestMaxTtl());
    }

    /** Says what each Sentinel or cluster node answered, when no majority agrees (S-M8). */
    abstract String disagreement();

    /** Says which setting of the servers corrects an address that the client cannot reach. */
    abstract String announceAdvice();

    /** Creates the binding of a new connection. */
    Binding bind(MasterTerm term) {
        return new TermBinding(term);
    }

    /** Tells the node that its connection may no longer lead to the master. */
    final void wakeNode() {
        wakeUp.run();
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final void onChange(Runnable listener) {
        wakeUp = listener;
    }

    @Override
    public final Binding bind() {
        refresh();
        try {
            firstResult.await(settings.jedis().connectTimeout().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            // An interrupt only shortens the wait; the node tries again.
        }
        return term().map(this::bind).orElseThrow(() -> new JedisConnectionException(disagreement()));
    }

    @Override
    public void close() {
        firstResult.countDown();
    }

    /** Returns the master that a majority has named recently enough to support leases now. */
    final Optional<MasterTerm> term() {
        return majority.term().filter(term -> term.isValid(settings.now()));
    }

    /** Whether a connection has ever reached a master of this node. */
    final boolean hasReachedMaster() {
        return reached != null;
    }

    /**
     * Counts the latest report of each witness. The caller holds a lock, so that an older count never follows a newer
     * one.
     */
    final void count(List<WitnessReport> reports, boolean isComplete) {
        Optional<MasterTerm> before = majority.term();
        if (majority.count(reports, settings.now())) {
            LOG.info(
                    "Node {} follows master {}{}",
                    name,
                    majority.term().orElseThrow().master(),
                    before.map(term -> " instead of " + term.master()).orElse(""));
            wakeNode();
        }
        if (isComplete || majority.term().isPresent()) {
            firstResult.countDown();
        }
    }

    /** Lasts as long as the majority keeps naming its master. */
    private final class TermBinding implements Binding {

        private final MasterTerm term;
        private final MasterAddress master;

        TermBinding(MasterTerm term) {
            this.term = term;
            this.master = new MasterAddress(
                    term.master().address().announcedVia(uri.addresses()),
                    term.master().epoch());
        }

        @Override
        public MasterAddress master() {
            return master;
        }

        @Override
        public void connected(String runId) {
            reached = master;
        }

        @Override
        public boolean isValid() {
            return term.isValid(settings.now());
        }

        @Override
        public OptionalLong askedNanos() {
            return OptionalLong.of(term.askedNanos());
        }

        @Override
        public String explain(String cause) {
            return "master " + master.address() + ": " + cause
                    + (master.equals(reached)
                            ? ""
                            : "; if clients need another address (Docker, NAT), " + announceAdvice());
        }
    }
}
