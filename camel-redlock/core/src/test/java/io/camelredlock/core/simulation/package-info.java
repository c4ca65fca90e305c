// SPDX-License-Identifier: Apache-2.0
/** The engine under random faults, checked by a referee after every event. */
@NullMarked
package io.camelredlock.core.simulation;

import org.jspecify.annotations.NullMarked;
