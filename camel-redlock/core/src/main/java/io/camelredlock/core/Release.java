// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

/** The state in which a release found the lease. */
public enum Release {
    /** The lease was held and is released now. */
    RELEASED,
    /** An earlier call released the lease. */
    ALREADY_RELEASED,
    /** The lease was handed over, so its adopter releases it. Nothing was sent. */
    HANDED_OVER,
    /** The keys had expired or vanished. The ttl may be too short. */
    EXPIRED,
    /** Somebody else holds the resource now. The release left their keys alone. */
    TAKEN_OVER
}
