// SPDX-License-Identifier: Apache-2.0
/** Joins servers into Sentinel groups or a Redis Cluster. */
@NullMarked
package io.camelredlock.testkit.internal.replication;

import org.jspecify.annotations.NullMarked;
