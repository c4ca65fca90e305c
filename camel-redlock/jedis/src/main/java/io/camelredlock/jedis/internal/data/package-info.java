// SPDX-License-Identifier: Apache-2.0
/** Checks whether a server has kept its data, and how its other clients are configured. */
@NullMarked
package io.camelredlock.jedis.internal.data;

import org.jspecify.annotations.NullMarked;
