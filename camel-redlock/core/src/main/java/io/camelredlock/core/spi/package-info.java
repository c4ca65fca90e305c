// SPDX-License-Identifier: Apache-2.0
/**
 * The engine gets its nodes, clocks and meters through this package, which uses nothing of the engine. <strong>This
 * package is no API</strong>, and any release may change it.
 *
 * <p>redlock-jedis implements {@link io.camelredlock.core.spi.Node}, with these types:
 *
 * <pre>
 * what a node receives            Call, Command, Verb, MarkAction, Token
 * how it replies                  Answer, Outcome, Vote, NodeListener
 * what it says about its server   Evidence, Incarnation, ClockSample, Mandate, Confirmation
 * how it joins an engine          NodeLists, Environment, Ticker, Scheduler, Metrics
 * </pre>
 *
 * <p>All modules share the helpers {@code Digests}, {@code LockNames}, {@code LogEscaping} and {@code Waiting}.
 */
@NullMarked
package io.camelredlock.core.spi;

import org.jspecify.annotations.NullMarked;
