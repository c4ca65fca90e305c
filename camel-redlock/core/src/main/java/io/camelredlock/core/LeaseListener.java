// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

/** Receives the loss of a lease on the callback executor. */
@FunctionalInterface
public interface LeaseListener {

    /** The lease has been lost. The engine logs any exception from this method. */
    void lost(Lease lease, Loss loss);
}
