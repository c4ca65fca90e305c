// SPDX-License-Identifier: Apache-2.0
/** Starts, watches and stops all elections of a cluster service. Start at {@code ServiceLifecycle}. */
@NullMarked
package io.camelredlock.component.internal.cluster.service;

import org.jspecify.annotations.NullMarked;
