// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Follows the master that a majority of witnesses names: the master of a Sentinel group, or of one cell of a cluster (S-M1). */
abstract class WitnessedLocator implements MasterLocator {

    private static final Logger LOG = LoggerFactory.getLogger(WitnessedLocator.class);

    private final String name;
    private final TopologySettings settings;
    private final CountDownLatch firstResult = new CountDownLatch(1);
    private volatile Runnable wakeUp = () -> {};
    private volatile @Nullable MandateBinding current;

    WitnessedLocator(String name, TopologySettings settings) {
        this.name = name;
        this.settings = settings;
    }

    /** Says what each witness answered, when no majority agrees (S-M8). */
    abstract String disagreement();

    /** Says which setting of the servers corrects an address that the client cannot reach. */
    abstract String announceAdvice();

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
        } catch (InterruptedException ignored) {
            // An interrupt only shortens the wait; the node tries again.
        }
        return mandate().orElseThrow(() -> new JedisConnectionException(disagreement()));
    }

    @Override
    public void close() {
        firstResult.countDown();
    }

    /** The mandate that can support leases now. */
    final Optional<Binding> mandate() {
        return Optional.<Binding>ofNullable(current).filter(Binding::isValid);
    }

    /** Counts the latest report of each witness. The caller holds a lock, so that an older count never follows a newer one. */
    final void count(List<WitnessReport> reports, boolean isComplete) {
        WitnessReport.majority(reports).ifPresent(this::follow);
        if (isComplete || current != null) {
            firstResult.countDown();
        }
    }

    private void follow(WitnessReport majority) {
        MandateBinding before = current;
        if (before != null && before.master.equals(majority.master())) {
            before.renew(majority.askedNanos());
        } else if (settings.isFresh(majority.askedNanos())
                && (before == null || majority.askedNanos() - before.askedNanos > 0)) {
            current = new MandateBinding(majority);
            LOG.info(
                    "Node {} follows master {}{}",
                    name,
                    majority.master(),
                    before == null ? "" : " instead of " + before.master);
            wakeUp.run();
        }
    }

    private final class MandateBinding implements Binding {

        private final Master master;
        private volatile long askedNanos;
        private volatile boolean wasReached;

        MandateBinding(WitnessReport majority) {
            this.master = majority.master();
            this.askedNanos = majority.askedNanos();
        }

        void renew(long nanos) {
            if (nanos - askedNanos > 0) {
                askedNanos = nanos;
            }
        }

        @Override
        public Master master() {
            return master;
        }

        @Override
        public void connected(String runId) {
            wasReached = true;
        }

        @Override
        public boolean isValid() {
            return equals(current) && settings.isFresh(askedNanos);
        }

        @Override
        public OptionalLong askedNanos() {
            return OptionalLong.of(askedNanos);
        }

        @Override
        public String explain(String cause) {
            return "master " + master.address() + ": " + cause
                    + (wasReached ? "" : "; if clients need another address (Docker, NAT), " + announceAdvice());
        }
    }
}
