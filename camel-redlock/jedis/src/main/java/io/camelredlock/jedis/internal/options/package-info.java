// SPDX-License-Identifier: Apache-2.0
/** Reads the option {@code nodes}: its addresses, URLs and logins, and the {@code clusterId} that follows from it. */
@NullMarked
package io.camelredlock.jedis.internal.options;

import org.jspecify.annotations.NullMarked;
