// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * The answer of a quorum to the read of a mark, which is the record of finished work.
 *
 * @param number the highest number that a node has for the mark; empty if none has the mark
 * @param sinceClearMillis the shortest time that a node reports since somebody cleared all marks of this name
 */
public record MarkReading(OptionalLong number, long sinceClearMillis) {

    boolean rulesOutClearWithin(long nanos) {
        return sinceClearMillis > TimeUnit.NANOSECONDS.toMillis(nanos);
    }
}
