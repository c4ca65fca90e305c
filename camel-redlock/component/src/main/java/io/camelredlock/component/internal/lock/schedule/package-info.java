// SPDX-License-Identifier: Apache-2.0
/** Scheduled jobs in routes: the operation oncePerTick and the schedulers that feed it. */
@NullMarked
package io.camelredlock.component.internal.lock.schedule;

import org.jspecify.annotations.NullMarked;
