// SPDX-License-Identifier: Apache-2.0
/**
 * Decides when the work under a tick or a key has finally ended, and whether it is done. Begin with {@code WorkEnd}.
 */
@NullMarked
package io.camelredlock.component.internal.exchange.completion;

import org.jspecify.annotations.NullMarked;
