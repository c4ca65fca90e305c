// SPDX-License-Identifier: Apache-2.0
/**
 * Health check, MBeans, meters and events of an engine. They read local state only and join no election. Only
 * {@link io.camelredlock.component.internal.admin.monitor.OperatorActions} contacts Redis.
 */
@NullMarked
package io.camelredlock.component.internal.admin.monitor;

import org.jspecify.annotations.NullMarked;
