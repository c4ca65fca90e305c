// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import org.jspecify.annotations.Nullable;

/** A policy that locks a block of a route. It stays because 0.5.0 released it as a type of RedlockPolicy. */
public interface LockPolicy {

    String getComponent();

    @Nullable
    Long getTimeout();
}
