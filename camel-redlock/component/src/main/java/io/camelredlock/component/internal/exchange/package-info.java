// SPDX-License-Identifier: Apache-2.0
/**
 * The wing that follows an exchange through its routes, with its leases and its term. It uses every wing but {@code
 * lock}.
 *
 * <pre>
 * transaction   finds the transaction of the thread
 * completion    decides when work has finally ended
 * copies        tells whether an original waits for its copy
 * activity      knows whether an exchange is at work
 * hold          keeps a lease until its last user has ended
 * work          ties leases to exchanges
 * source        knows where an item came from, and how long it can wait
 * guards        keeps pollers from parking or deleting a good item
 * outage        holds an item back, or returns it to its source
 * steps         wraps each step of a route
 * </pre>
 */
@NullMarked
package io.camelredlock.component.internal.exchange;

import org.jspecify.annotations.NullMarked;
