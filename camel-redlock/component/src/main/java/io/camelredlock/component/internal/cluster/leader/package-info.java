// SPDX-License-Identifier: Apache-2.0
/**
 * This member's part in the election of each namespace, and the listeners that hear of it. Start at {@code
 * NamespaceStateMachine}.
 */
@NullMarked
package io.camelredlock.component.internal.cluster.leader;

import org.jspecify.annotations.NullMarked;
