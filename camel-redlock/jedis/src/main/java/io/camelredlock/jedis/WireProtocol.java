// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

/** The version of the Redis protocol. The engine works the same with both. Immutable. */
public enum WireProtocol {
    /** The default, which every server and proxy supports. */
    RESP2,
    /** Requested with {@code HELLO 3} on the connections that carry locks and notifications. */
    RESP3
}
