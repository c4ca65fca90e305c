// SPDX-License-Identifier: Apache-2.0
/** Locks in routes: acquire, release, hand-over, and the scope of an exchange. */
@NullMarked
package io.camelredlock.component.internal.lock;

import org.jspecify.annotations.NullMarked;
