// SPDX-License-Identifier: Apache-2.0
/** The Redlock engine: locks, leases and leader elections. Start with {@link io.camelredlock.core.Redlock}. */
@NullMarked
package io.camelredlock.core;

import org.jspecify.annotations.NullMarked;
