// SPDX-License-Identifier: Apache-2.0
/** The protocol as small state machines whose every reachable state is checked. */
@NullMarked
package io.camelredlock.core.specification;

import org.jspecify.annotations.NullMarked;
