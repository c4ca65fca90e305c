// SPDX-License-Identifier: Apache-2.0
/** Names, reads and writes the marks of finished work. */
@NullMarked
package io.camelredlock.core.internal.mark;

import org.jspecify.annotations.NullMarked;
