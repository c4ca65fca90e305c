// SPDX-License-Identifier: Apache-2.0
/**
 * A leader that lives but cannot work: its consumers fail, or its exchanges hang. Start at {@code LeaderFitness}.
 */
@NullMarked
package io.camelredlock.component.internal.cluster.fitness;

import org.jspecify.annotations.NullMarked;
