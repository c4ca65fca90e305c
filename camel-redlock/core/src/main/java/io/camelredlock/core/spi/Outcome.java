// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

/** The kinds of a node's answer. */
public enum Outcome {
    /** The token now owns the resources. */
    GRANTED,
    /** Somebody else holds at least one of them. */
    HELD,
    /** Done: extended, healed, released, or, for an inspection, free. */
    OK,
    /** The token does not own the resources here (any more). */
    LOST,
    /** The node must not vote: a replica, another cluster, the same server twice, a counter out of range. */
    INELIGIBLE,
    /** The node is not connected, has stalled, or replied with an error. */
    FAILED
}
