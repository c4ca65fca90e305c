// SPDX-License-Identifier: Apache-2.0
/**
 * Checks each route for ways to lose, repeat or hold up work. Outages and the repository keep their checks in their own
 * folders.
 */
@NullMarked
package io.camelredlock.component.internal.admin.findings;

import org.jspecify.annotations.NullMarked;
