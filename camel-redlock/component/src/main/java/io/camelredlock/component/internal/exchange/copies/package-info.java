// SPDX-License-Identifier: Apache-2.0
/**
 * Tells whether the original of a copy waits for it, and when a copy has ended that shares its unit of work.
 *
 * <p>Begin with {@code StepInProgress}, which each copy inherits from the step that makes it. Every copy inherits our
 * objects in that way. So one that outlives its exchange must drop the unit of work, or refer to it through a
 * {@code UnitReference}.
 */
@NullMarked
package io.camelredlock.component.internal.exchange.copies;

import org.jspecify.annotations.NullMarked;
