// SPDX-License-Identifier: Apache-2.0
/** Clocks and timers. */
@NullMarked
package io.camelredlock.core.internal.time;

import org.jspecify.annotations.NullMarked;
