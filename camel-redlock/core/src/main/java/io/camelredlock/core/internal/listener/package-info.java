// SPDX-License-Identifier: Apache-2.0
/** Calls the listeners of users, away from the engine's own threads. */
@NullMarked
package io.camelredlock.core.internal.listener;

import org.jspecify.annotations.NullMarked;
