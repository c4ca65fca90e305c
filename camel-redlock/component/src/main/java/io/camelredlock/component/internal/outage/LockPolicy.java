// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import io.camelredlock.component.internal.outline.Features;

/** A policy that locks a block of a route. It stays because 0.5.0 released it as a type of RedlockPolicy. */
public interface LockPolicy extends Features.Block {}
