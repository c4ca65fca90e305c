// SPDX-License-Identifier: Apache-2.0
/** Runs the consumers of {@code master:} routes in their term. Start at {@code LeaderConsumer}. */
@NullMarked
package io.camelredlock.component.internal.cluster.master;

import org.jspecify.annotations.NullMarked;
