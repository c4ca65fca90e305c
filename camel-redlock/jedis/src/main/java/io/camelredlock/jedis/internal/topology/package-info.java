// SPDX-License-Identifier: Apache-2.0
/** Finds the server of a node: by its address, through Sentinels, or through the nodes of a Redis Cluster. */
@NullMarked
package io.camelredlock.jedis.internal.topology;

import org.jspecify.annotations.NullMarked;
