// SPDX-License-Identifier: Apache-2.0
/**
 * This package gives every lock step its names and options, the thread on which it waits, and its result. Start at
 * {@code ComponentLocks}, which has the locks of one component.
 */
@NullMarked
package io.camelredlock.component.internal.lock.common;

import org.jspecify.annotations.NullMarked;
