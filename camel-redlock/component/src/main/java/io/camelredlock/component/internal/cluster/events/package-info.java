// SPDX-License-Identifier: Apache-2.0
/** Sends the changes of a namespace into a route from {@code redlock:}. Start at {@code RedlockConsumer}. */
@NullMarked
package io.camelredlock.component.internal.cluster.events;

import org.jspecify.annotations.NullMarked;
