// SPDX-License-Identifier: Apache-2.0
/** The members, the items and the calls of the drills. */
@NullMarked
package io.camelredlock.testkit.internal.drill;

import org.jspecify.annotations.NullMarked;
