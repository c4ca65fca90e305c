// SPDX-License-Identifier: Apache-2.0
/** Passes Camel's options to an engine, and runs it on threads from Camel. */
@NullMarked
package io.camelredlock.component.internal.support.engine;

import org.jspecify.annotations.NullMarked;
