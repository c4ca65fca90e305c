// SPDX-License-Identifier: Apache-2.0
/** Tools that are built on the public API of the engine, such as {@link io.camelredlock.core.recipes.Once}. */
@NullMarked
package io.camelredlock.core.recipes;

import org.jspecify.annotations.NullMarked;
