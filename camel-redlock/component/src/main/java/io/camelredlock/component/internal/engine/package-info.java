// SPDX-License-Identifier: Apache-2.0
/** Reads options and opens an engine with them, on threads from Camel. */
@NullMarked
package io.camelredlock.component.internal.engine;

import org.jspecify.annotations.NullMarked;
