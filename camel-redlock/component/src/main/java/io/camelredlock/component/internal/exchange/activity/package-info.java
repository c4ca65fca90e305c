// SPDX-License-Identifier: Apache-2.0
/**
 * Knows where an exchange with leases is, and whether it is at work. The limit for idle time, the choice of a waiter's
 * thread and the claims after an outage depend on that. Begin with {@code ExchangeActivity}.
 */
@NullMarked
package io.camelredlock.component.internal.exchange.activity;

import org.jspecify.annotations.NullMarked;
