// SPDX-License-Identifier: Apache-2.0
/** Executors and futures that need no clock. */
@NullMarked
package io.camelredlock.core.internal.concurrent;

import org.jspecify.annotations.NullMarked;
