// SPDX-License-Identifier: Apache-2.0
/** One route in three JVMs, under faults. An application needs only {@code Member} and {@code OrdersRoute}. */
@NullMarked
package io.camelredlock.examples.failover;

import org.jspecify.annotations.NullMarked;
