// SPDX-License-Identifier: Apache-2.0
/** The members and the items of a drill. */
@NullMarked
package io.camelredlock.testkit.internal.drill;

import org.jspecify.annotations.NullMarked;
