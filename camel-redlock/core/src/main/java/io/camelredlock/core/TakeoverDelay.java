// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import java.time.Duration;

/**
 * The takeover wait of a lock that is requested now, for operators. Immutable.
 *
 * @param cause what happened
 * @param remaining how long the new holder would wait
 * @param everyLock whether all locks wait; otherwise only those that a holder once did not release
 * @param message whole sentences that say what happened on which node, how long the wait lasts, and which option
 *     shortens it, if any
 */
public record TakeoverDelay(TakeoverCause cause, Duration remaining, boolean everyLock, String message) {}
