// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.AbortSignal;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Loss;
import java.util.Optional;

/** Shows one lease as an {@link AbortSignal}, by which work learns that the lease has ended and that it should stop. */
public final class LeaseSignal implements AbortSignal {

    private final Lease lease;

    public LeaseSignal(Lease lease) {
        this.lease = lease;
    }

    @Override
    public boolean isAborted() {
        return !lease.isValid();
    }

    @Override
    public Optional<Loss> cause() {
        return lease.loss();
    }

    @Override
    public void throwIfAborted() {
        lease.loss().ifPresent(loss -> {
            throw new LeaseLostException(lease.resources(), loss);
        });
    }

    @Override
    public void onAbort(Runnable action) {
        lease.addListener((lost, loss) -> action.run());
    }
}
