// SPDX-License-Identifier: Apache-2.0
/** Connects the engine to Redis through Jedis. */
@NullMarked
package io.camelredlock.jedis;

import org.jspecify.annotations.NullMarked;
