// SPDX-License-Identifier: Apache-2.0
/**
 * The Redlock engine: locks, leases and leader elections. Start with {@link io.camelredlock.core.Redlock}.
 *
 * <p>These types connect the engine to the {@link io.camelredlock.core.Node} of redlock-jedis, and are no API:
 *
 * <ul>
 *   <li>what it receives: {@code Call}, {@code Command}, {@code MarkAction} and {@code Token};
 *   <li>how it replies: {@code Answer}, {@code Outcome} and {@code NodeListener};
 *   <li>what it says about its server: {@code Evidence}, {@code Incarnation}, {@code ClockSample}, {@code Mandate} and
 *       {@code Confirmation};
 *   <li>how it joins an engine: {@code NodeLists} and {@code Environment}.
 * </ul>
 */
@NullMarked
package io.camelredlock.core;

import org.jspecify.annotations.NullMarked;
