// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.integration;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Resource;
import java.time.Duration;
import java.util.List;

/**
 * A lease of this engine, as {@code Admin.leases} found it. Immutable.
 *
 * @param lease the object that its holder has
 * @param resources the sorted resources
 * @param fencingTokens one for each resource; empty if fencing is off
 * @param grant see {@link HeldLock#grant}
 * @param age how long this engine has held the lease
 * @param waiters how many acquisitions of this engine wait, summed over the resources
 * @param isInDoubt whether its work pauses, because an outage has outlasted its deadline
 * @param isClaim whether an outage has ended the lease, and this member keeps others out until its work ends
 */
public record LeaseReport(
        Lease lease,
        List<Resource> resources,
        List<Long> fencingTokens,
        String grant,
        Duration age,
        int waiters,
        boolean isInDoubt,
        boolean isClaim) {

    public LeaseReport {
        resources = List.copyOf(resources);
        fencingTokens = List.copyOf(fencingTokens);
    }
}
