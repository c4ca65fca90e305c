// SPDX-License-Identifier: Apache-2.0
/** Runs the methods that have {@code @WithLock}. */
@NullMarked
package io.camelredlock.springboot.internal.lock;

import org.jspecify.annotations.NullMarked;
