// SPDX-License-Identifier: Apache-2.0
/** Keeps Camel's pollers of files and rows from parking, stranding or deleting a good item. */
@NullMarked
package io.camelredlock.component.internal.exchange.guards;

import org.jspecify.annotations.NullMarked;
