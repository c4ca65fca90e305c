// SPDX-License-Identifier: Apache-2.0
/** Deliberate bugs that the simulation or a test must detect. */
@NullMarked
package io.camelredlock.core.mutation;

import org.jspecify.annotations.NullMarked;
