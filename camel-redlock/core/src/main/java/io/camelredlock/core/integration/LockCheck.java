// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.integration;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;

/**
 * Checks one lock before a commit. It pauses while that is in doubt, and prevents the commit by throwing. Another lock
 * may lapse during the pause, so a transaction repeats its checks until all of them {@linkplain #passes pass}.
 */
public interface LockCheck extends Runnable {

    /** Whether the check would now pass without a pause. */
    boolean passes();

    /** Returns the check of a call's lease. Work that has released that itself, or handed it over, may still commit. */
    static LockCheck of(Lease lease) {
        LeaseWatch watch = LeaseWatch.of(lease);
        return new LockCheck() {
            @Override
            public void run() {
                watch.awaitLoss().filter(loss -> !LeaseWatch.isVoluntary(loss)).ifPresent(loss -> {
                    throw new LeaseLostException(lease.resources(), loss);
                });
            }

            @Override
            public boolean passes() {
                return watch.isValid()
                        || watch.loss().filter(LeaseWatch::isVoluntary).isPresent();
            }
        };
    }
}
