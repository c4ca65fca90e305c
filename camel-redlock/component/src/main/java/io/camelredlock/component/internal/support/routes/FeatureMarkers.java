// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import io.camelredlock.component.RedlockOperation;
import io.camelredlock.core.Redlock;
import org.jspecify.annotations.Nullable;

/** The types by which an outline recognises our public classes, which themselves depend on this package. */
public interface FeatureMarkers {

    /** The redlock component, under whatever name. */
    interface Locks {

        boolean isStarted();

        Redlock redlock();
    }

    /** An endpoint of that component. */
    interface Step {

        RedlockOperation getOperation();

        String getResource();

        @Nullable
        String getLockName();
    }

    /** A {@code master:} endpoint of our cluster service. */
    interface Led {}

    /** The idempotent repository. */
    interface Keys {}

    /** The policy that locks a block. */
    interface Block {
        String getComponent();

        @Nullable
        String getResource();

        @Nullable
        Long getTimeout();
    }
}
