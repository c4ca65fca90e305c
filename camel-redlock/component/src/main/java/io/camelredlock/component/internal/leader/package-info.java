// SPDX-License-Identifier: Apache-2.0
/**
 * Leader election in Camel: the cluster service, its listeners and members, and the start of {@code master:} consumers.
 * Start at {@code NamespaceStateMachine}.
 */
@NullMarked
package io.camelredlock.component.internal.leader;

import org.jspecify.annotations.NullMarked;
