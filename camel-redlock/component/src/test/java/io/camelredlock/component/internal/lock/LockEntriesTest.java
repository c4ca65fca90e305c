// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.internal.lock.LockEntries.LockEntry;
import org.junit.jupiter.api.Test;

/** When nobody is in a lock any more. */
final class LockEntriesTest {

    private static final LockEntry CALLER = new LockEntry("exchange", "caller");
    private static final LockEntry CALLED = new LockEntry("exchange", "called");
    private static final LockEntry ANOTHER = new LockEntry("another", "route");

    private final LockEntries entries = new LockEntries();

    @Test
    void whoEnteredTwiceIsInUntilItLeftTwice() {
        entries.enter(CALLER);
        entries.enter(CALLER);

        assertThat(entries.leave(CALLER)).isFalse();
        assertThat(entries.leave(CALLER)).isTrue();
    }

    @Test
    void whatARouteEnteredIsOverWithIt() {
        entries.enter(CALLER);
        entries.enter(CALLED);
        entries.enter(CALLED);

        assertThat(entries.end(CALLED)).isFalse();
        assertThat(entries.leave(CALLER)).isTrue();
    }

    @Test
    void whoNeverEnteredLeavesForWhoeverWasTheFirst() {
        entries.enter(LockEntry.LASTING);
        entries.enter(CALLED);

        assertThat(entries.leave(ANOTHER)).isFalse();
        assertThat(entries.end(CALLED)).isTrue();
    }

    @Test
    void aRouteThatWasNotInDoesNotEndWhatSomebodyElseIsEnding() {
        entries.enter(ANOTHER);

        assertThat(entries.leave(ANOTHER)).isTrue();

        assertThat(entries.end(CALLED)).isFalse();
    }
}
