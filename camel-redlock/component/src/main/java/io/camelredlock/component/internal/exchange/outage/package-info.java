// SPDX-License-Identifier: Apache-2.0
/** Keeps an outage of Redis from failing good work: holds it back, or returns it to its source. */
@NullMarked
package io.camelredlock.component.internal.exchange.outage;

import org.jspecify.annotations.NullMarked;
