// SPDX-License-Identifier: Apache-2.0
/** Finds the application's engine, also after a restart. Not API. */
@NullMarked
package io.camelredlock.springboot.internal.engine;

import org.jspecify.annotations.NullMarked;
