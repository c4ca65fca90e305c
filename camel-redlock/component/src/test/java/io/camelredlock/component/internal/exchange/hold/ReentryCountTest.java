// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.internal.exchange.hold.ReentryCount.LockEntry;
import org.junit.jupiter.api.Test;

/** The counting of entries into a reentrant lock. */
final class ReentryCountTest {

    private static final LockEntry CALLER = new LockEntry("exchange", "caller");
    private static final LockEntry CALLED = new LockEntry("exchange", "called");
    private static final LockEntry ANOTHER = new LockEntry("another", "route");

    private ReentryCount entries = new ReentryCount(0);

    @Test
    void twoEntriesNeedTwoExits() {
        entries.enter(CALLER);
        entries.enter(CALLER);

        assertThat(entries.leave(CALLER)).isFalse();
        assertThat(entries.leave(CALLER)).isTrue();
    }

    @Test
    void entriesEndWithTheirRoute() {
        entries.enter(CALLER);
        entries.enter(CALLED);
        entries.enter(CALLED);

        assertThat(entries.end(CALLED)).isFalse();
        assertThat(entries.leave(CALLER)).isTrue();
    }

    @Test
    void aPassedLeaseRemovesTheFirstEntry() {
        entries = new ReentryCount(1);
        entries.enter(CALLED);

        assertThat(entries.leave(ANOTHER)).isFalse();
        assertThat(entries.end(CALLED)).isTrue();
    }

    @Test
    void aRouteWithoutEntriesEndsNothing() {
        entries.enter(ANOTHER);

        assertThat(entries.leave(ANOTHER)).isTrue();

        assertThat(entries.end(CALLED)).isFalse();
    }
}
