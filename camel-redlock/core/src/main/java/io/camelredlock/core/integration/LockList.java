// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.integration;

import java.util.List;

/**
 * The result of {@code Admin.locks}. Immutable.
 *
 * @param locks the held locks, sorted by name
 * @param isTruncated whether the search ended early, so that there may be more
 */
public record LockList(List<HeldLock> locks, boolean isTruncated) {

    public LockList {
        locks = List.copyOf(locks);
    }
}
