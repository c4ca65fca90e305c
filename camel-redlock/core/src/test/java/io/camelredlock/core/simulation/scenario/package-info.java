// SPDX-License-Identifier: Apache-2.0
/** Simulations that aim at one situation. */
@NullMarked
package io.camelredlock.core.simulation.scenario;

import org.jspecify.annotations.NullMarked;
