// SPDX-License-Identifier: Apache-2.0
/**
 * Ties leases to exchanges, and follows each exchange through its steps.
 *
 * <p>Begin with {@code ExchangeWork}, which has all that we know of one exchange. The other classes use it at
 * these events:
 *
 * <pre>
 * a step begins or ends        LossCheck, StepPass, LaneStep
 * a step acquires a lease      ExchangeHolds, OpenWork
 * a step looks for a lease     SeenHolds, HeldLocks
 * Java code asks for a lock    RouteLockLender
 * the exchange is queued       QueueSend, EarlierRounds, and later SentLocks
 * a release step, a block ends ReleaseRule
 * the exchange ends            ExchangeEnd
 * a lost lock is asked for     Heir, HaltedWork
 * </pre>
 */
@NullMarked
package io.camelredlock.component.internal.exchange.work;

import org.jspecify.annotations.NullMarked;
