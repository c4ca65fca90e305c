// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

/**
 * One reading of a node's clock. The engine compares such readings to notice a clock that steps and expires keys early
 * (S-T4). Immutable.
 *
 * @param nodeMillis the node's time inside the script; 0 if unknown
 * @param sentNanos the engine's ticker when the command was sent
 * @param receivedNanos the engine's ticker when the reply had been read
 */
public record ClockSample(long nodeMillis, long sentNanos, long receivedNanos) {

    /** The node's time is not known. */
    public static final ClockSample NONE = new ClockSample(0, 0, 0);

    /** Returns the round-trip time, which is the uncertainty of the reading. */
    public long tookNanos() {
        return receivedNanos - sentNanos;
    }
}
