// SPDX-License-Identifier: Apache-2.0
/** Knows which source an exchange came from, in which term, and how long that source can wait for it. */
@NullMarked
package io.camelredlock.component.internal.exchange.source;

import org.jspecify.annotations.NullMarked;
