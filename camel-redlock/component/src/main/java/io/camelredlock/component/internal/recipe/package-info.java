// SPDX-License-Identifier: Apache-2.0
/** Adapts the recipes of core to Camel. */
@NullMarked
package io.camelredlock.component.internal.recipe;

import org.jspecify.annotations.NullMarked;
