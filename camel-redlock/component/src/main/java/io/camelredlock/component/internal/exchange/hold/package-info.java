// SPDX-License-Identifier: Apache-2.0
/**
 * Keeps a lease until its last user has ended, and decides who may enter it meanwhile.
 *
 * <p>Begin with {@code Hold}, which is one lease with its users. {@code Use} is the part of one exchange in it, and
 * {@code TransactionHolds} that of a transaction. {@code ReentryTurns} admits the calls and copies that ask for a lock
 * which is held already.
 */
@NullMarked
package io.camelredlock.component.internal.exchange.hold;

import org.jspecify.annotations.NullMarked;
