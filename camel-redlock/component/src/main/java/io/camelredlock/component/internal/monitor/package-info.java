// SPDX-License-Identifier: Apache-2.0
/**
 * Health check, MBeans, meters and events of an engine. They read local state only: they neither contact Redis nor join
 * an election.
 */
@NullMarked
package io.camelredlock.component.internal.monitor;

import org.jspecify.annotations.NullMarked;
