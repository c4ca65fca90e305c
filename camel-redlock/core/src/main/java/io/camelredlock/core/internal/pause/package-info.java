// SPDX-License-Identifier: Apache-2.0
/** The list of pauses: its lines, and the rounds that keep all nodes and members in agreement. */
@NullMarked
package io.camelredlock.core.internal.pause;

import org.jspecify.annotations.NullMarked;
