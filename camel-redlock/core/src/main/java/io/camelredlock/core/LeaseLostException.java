// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import io.camelredlock.core.spi.LogEscaping;
import java.util.List;

/** Thrown when a lease is no longer held. */
public final class LeaseLostException extends RedlockException {

    private static final long serialVersionUID = 1L;

    private final transient Loss loss;

    /** Public so that you can test code that handles this exception. */
    public LeaseLostException(List<String> resources, Loss loss) {
        super("lease on " + LogEscaping.of(resources) + " is no longer held: " + loss);
        this.loss = loss;
    }

    /** Returns why the lease ended. */
    public Loss loss() {
        return loss;
    }
}
