// SPDX-License-Identifier: Apache-2.0
/** Decides whether the grants of the nodes prove that no earlier holder is left. */
@NullMarked
package io.camelredlock.core.internal.takeover;

import org.jspecify.annotations.NullMarked;
