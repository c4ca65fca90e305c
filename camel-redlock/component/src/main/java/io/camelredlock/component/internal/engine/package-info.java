// SPDX-License-Identifier: Apache-2.0
/** Runs an engine on threads from Camel. */
@NullMarked
package io.camelredlock.component.internal.engine;

import org.jspecify.annotations.NullMarked;
