// SPDX-License-Identifier: Apache-2.0
/**
 * The waits of a lock step besides that for Redis, such as for a sibling, a turn or the end of a doubt. {@code
 * AcquireOperation} chooses among them.
 */
@NullMarked
package io.camelredlock.component.internal.lock.waits;

import org.jspecify.annotations.NullMarked;
