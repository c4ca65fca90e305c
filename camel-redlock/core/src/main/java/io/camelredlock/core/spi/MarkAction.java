// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

import java.util.List;

/**
 * A command with {@link Verb#MARK} applies one of these actions to a mark, which is the record of finished work (S-W).
 * Each action answers OK with the number that the mark had before, or without a number if there was no mark.
 */
public enum MarkAction {
    /**
     * Renews the mark if less than half of the ttl is left. The node reports in {@link Answer#remainingMillis} how
     * long ago the last {@link #CLEAR} of the name was: at least 1, or −1 if there was none.
     */
    READ,
    /** Raises the mark to at least the number, and keeps it for at least the ttl. */
    WRITE,
    /**
     * Writes the mark like {@link #WRITE}, unless a {@link #FORGET} or {@link #CLEAR} came within the longest ttl of a
     * lease. So a late repair does not undo those.
     */
    COPY,
    /** Deletes the mark. */
    FORGET,
    /** Makes all marks of one name invalid. The resource has that name alone, without a colon and a key. */
    CLEAR;

    /** Returns the {@link Command#fences} of a command with this action: a code for the action, and then the number. */
    @SuppressWarnings("EnumOrdinal") // The code never leaves this process.
    public List<Long> with(long number) {
        return List.of((long) ordinal(), number);
    }

    /** Returns the action of a command. */
    public static MarkAction of(Command command) {
        return values()[command.fences().getFirst().intValue()];
    }
}
