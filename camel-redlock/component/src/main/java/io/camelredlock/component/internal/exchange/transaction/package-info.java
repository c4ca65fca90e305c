// SPDX-License-Identifier: Apache-2.0
/** Finds the transaction of the calling thread, and reports its end in the order that keys and locks need. */
@NullMarked
package io.camelredlock.component.internal.exchange.transaction;

import org.jspecify.annotations.NullMarked;
