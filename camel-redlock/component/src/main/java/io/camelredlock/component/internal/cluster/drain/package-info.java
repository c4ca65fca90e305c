// SPDX-License-Identifier: Apache-2.0
/**
 * The orderly end of a term: the routes of a namespace close their input and finish their work before the leadership
 * moves on. Start at {@code LeadershipDrain}.
 */
@NullMarked
package io.camelredlock.component.internal.cluster.drain;

import org.jspecify.annotations.NullMarked;
