// SPDX-License-Identifier: Apache-2.0
/**
 * The other modules of camel-redlock reach the engine through these types. <strong>This package is no API</strong>, and
 * any release may change it.
 *
 * <p>redlock-jedis implements {@link io.camelredlock.core.spi.Node}, with these types:
 *
 * <ul>
 *   <li>what a node receives: {@code Call}, {@code Command}, {@code Verb}, {@code MarkAction} and {@code Token};
 *   <li>how it replies: {@code Answer}, {@code Outcome}, {@code Vote} and {@code NodeListener};
 *   <li>what it says about its server: {@code Evidence}, {@code Incarnation}, {@code ClockSample}, {@code Mandate} and
 *       {@code Confirmation};
 *   <li>how it joins an engine: {@code NodeLists}, {@code Environment}, {@code Ticker} and {@code Scheduler}.
 * </ul>
 *
 * <p>The Camel component and the starter use the other types: for the locks of threads, meters, marks, members, pauses
 * and the operator's view. All modules share the helpers {@code Digests}, {@code LogEscaping} and {@code Waiting}.
 */
@NullMarked
package io.camelredlock.core.spi;

import org.jspecify.annotations.NullMarked;
