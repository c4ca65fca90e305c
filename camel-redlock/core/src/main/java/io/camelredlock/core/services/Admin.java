// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.services;

import io.camelredlock.core.ForcedRelease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Resource;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.integration.HeldLock;
import io.camelredlock.core.integration.LeaseReport;
import io.camelredlock.core.integration.LockList;
import io.camelredlock.core.internal.acquire.AcquisitionStarter;
import io.camelredlock.core.internal.acquire.ForceReleaseRound;
import io.camelredlock.core.internal.admin.GrantIds;
import io.camelredlock.core.internal.admin.HolderLookup;
import io.camelredlock.core.internal.admin.LockScan;
import io.camelredlock.core.internal.lease.HeldLease;
import io.camelredlock.core.internal.lease.LeaseRegistry;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.spi.Waiting;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Lets an operator see locks and free one. {@link Redlock#admin} returns it. Thread-safe. */
public final class Admin {

    /** The highest limit of {@link #locks}. */
    public static final int MOST_LOCKS = 1_000;

    private final NodeGroup nodes;
    private final LeaseRegistry leases;
    private final AcquisitionStarter registry;

    public Admin(NodeGroup nodes, LeaseRegistry leases, AcquisitionStarter registry) {
        this.nodes = nodes;
        this.leases = leases;
        this.registry = registry;
    }

    /**
     * Returns the leases that this engine holds, or has lost and {@linkplain LeaseReport#isClaim claims}, the oldest
     * first. It leaves out leaderships, and does not contact Redis.
     */
    public List<LeaseReport> leases() {
        Map<Resource, Integer> waiters = registry.waitersByResource();
        long now = nodes.timers().now();
        List<HeldLease> open = leases.held().stream()
                .filter(lease -> !lease.watch().hasEnded())
                .toList();
        return Stream.concat(open.stream(), leases.claimed().stream())
                .distinct()
                .filter(lease -> lease.space() != Resource.Space.LEADERSHIP)
                .sorted(Comparator.comparingLong(lease -> lease.state().startNanos() - now))
                .map(lease -> report(lease, waiters))
                .toList();
    }

    private static LeaseReport report(HeldLease lease, Map<Resource, Integer> waiters) {
        List<Resource> resources = lease.state().request().resources();
        return new LeaseReport(
                lease,
                resources,
                lease.state().fences(),
                GrantIds.ofTokens(lease.state().tokens()),
                lease.state().age(),
                resources.stream()
                        .mapToInt(resource -> waiters.getOrDefault(resource, 0))
                        .sum(),
                lease.watch().isInDoubt(),
                lease.isClaimed());
    }

    /** Counts the leases whose work pauses, because they are {@linkplain LeaseReport#isInDoubt in doubt}. */
    public int leasesInDoubt() {
        return leases.inDoubt();
    }

    /**
     * Counts how often a node has replaced the data that this engine knew, for this cause. A roll call may spare the
     * takeover wait, but the node may still have forgotten finished work.
     */
    public long dataChanges(TakeoverCause cause) {
        return nodes.trust().histories().dataChanges(cause);
    }

    /**
     * Asks every node who holds a lock or leadership.
     *
     * @return the grant that a quorum names, or empty if there is none
     * @throws QuorumUnreachableException if too few nodes answered
     */
    public Optional<HeldLock> holder(Resource resource) {
        nodes.check(resource);
        return Waiting.on(HolderLookup.run(nodes, resource));
    }

    /**
     * Lists the locks of all members. The nodes search their keys in short steps by {@code SCAN}, a permission that
     * nothing else needs. The search takes a round trip for each 1,000 keys of any kind. Only the limit or an interrupt
     * ends it early.
     *
     * @param limit from 1 to {@value #MOST_LOCKS}
     * @throws QuorumUnreachableException if too few nodes answered; the message names a missing permission
     */
    public LockList locks(int limit) {
        if (limit < 1 || limit > MOST_LOCKS) {
            throw new IllegalArgumentException("limit must be from 1 to " + MOST_LOCKS + ", but is " + limit);
        }
        return new LockScan(nodes, limit).run();
    }

    /**
     * Like {@link Redlock#forceRelease}, but removes only the grant that the operator saw. Each node compares and
     * removes in one step.
     *
     * @param grant {@link HeldLock#grant} or {@link LeaseReport#grant}
     * @return the removed holder; {@link ForcedRelease#wasHeld} is false if the resource was free
     * @throws IllegalStateException if the resource is held under another grant, which stays
     * @throws IllegalArgumentException if {@code grant} does not have the form of a grant
     * @throws QuorumUnreachableException if too few nodes answered
     */
    public ForcedRelease forceRelease(Resource resource, String grant) {
        return Waiting.on(new ForceReleaseRound(nodes, resource).run(GrantIds.matcher(grant)));
    }
}
