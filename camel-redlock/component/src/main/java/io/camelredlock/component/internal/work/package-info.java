// SPDX-License-Identifier: Apache-2.0
/**
 * Decides when the work of an exchange is finally done or failed, and keeps its leases until then.
 *
 * <p>Begin with {@code ExchangeLock}, which is one held lease, and {@code ExchangeLocks}, the locks of one exchange.
 * The latter is a completion, so Camel runs it when the exchange ends, and moves it to the copy behind {@code seda:}.
 * The exchange that has the completion <i>owns</i> the locks ({@code LockOwnership}, {@code LockSet}).
 *
 * <h2>Five words</h2>
 *
 * <ul>
 *   <li>An <b>entry</b> is one acquisition of a lock by a step or a policy, be it the first or a repeated one. A
 *       release step or the end of a block leaves one entry, and ends the lock only if that was the last. See {@code
 *       ReentryCount}.
 *   <li>A <b>turn</b> is the time for which a copy of the exchange, or Java code, works under a lock that it has found
 *       held. Those who ask take turns, and the release waits for the open ones. See {@code ReentryTurn}, and {@code
 *       ReentryTurns} for the rule. {@code StepInProgress} and {@code ExchangeLineage} tell it whether the holder waits
 *       for the one who asks, and {@code ExchangeEndReporter} when an exchange has finished.
 *   <li>A <b>share</b> is what a sender keeps of a lock that has moved into a queue. It puts off the release for the
 *       sender's later steps, and lets nobody enter. See {@code LockSender} for the rule, {@code SenderShare}, {@code
 *       SenderShares} and {@code ShareCount}.
 *   <li>A <b>loan</b> is the use of a lease that somebody else has acquired. The borrower gives it back instead of
 *       releasing it. {@code RouteLockLender} lends a route's lock to the Java code that a step calls, and {@code
 *       LockLoanReturn} takes it back. {@code KeptLocks} keeps locks until a transaction ends, and lends them to the
 *       later calls and exchanges of its thread.
 *   <li>A <b>part</b> is a copy that a split, multicast or recipientList makes and waits for. With {@code
 *       shareUnitOfWork}, Camel does not complete it. Sequential parts then store their locks in the original. For
 *       parallel ones, see {@code ParallelParts} and {@code PartUnitOfWork}.
 * </ul>
 *
 * <h2>Who may release a lock</h2>
 *
 * <p><b>Only {@code ExchangeLock} releases the lease of an exchange's lock</b>, after {@code minHold} and the open
 * turns. {@code LockReleaseRule} decides when: at a release step, after a block, or at the end of the exchange. It
 * orders the release itself, tells the step or block in the package {@code lock} that it is due, or leaves it to {@code
 * KeptLocks} or to the last {@code SenderShare}. Two releases bypass that rule: that of a manual lock whose last entry
 * ends with its route or exchange, and that of a lock whose shares outlast a chosen {@code maxHold}. {@code
 * ReleaseThrottle} paces the releases of a large batch. {@code HeldLocks} finds the locks that stay held while an
 * exchange waits, and {@code OpenSteps} notices an exchange that Camel has dropped.
 *
 * <p>After an outage, a lost lock keeps others out until the same release: see {@code LockClaim}, {@code RunningParts},
 * {@code Heir} and {@code HaltedWork}.
 *
 * <p>Ticks and keys also need the outcome of their work, which {@code WorkEnd} and {@code WorkEndStateMachine} find.
 * The classes that are named after warnings only log.
 *
 * <p>Every copy of an exchange inherits our objects. So one that outlives its exchange must drop the unit of work, or
 * refer to it through a {@code UnitReference}.
 */
@NullMarked
package io.camelredlock.component.internal.work;

import org.jspecify.annotations.NullMarked;
