// SPDX-License-Identifier: Apache-2.0
/**
 * Routes in three JVMs, under faults. An application needs only {@code Member} and {@code OrdersRoute}, or {@code
 * PartitionMember}.
 */
@NullMarked
package io.camelredlock.examples.failover;

import org.jspecify.annotations.NullMarked;
