// SPDX-License-Identifier: Apache-2.0
/** Reads each route once: its consumer, its steps and the routes that it calls. No other package walks a route. */
@NullMarked
package io.camelredlock.component.internal.support.routes;

import org.jspecify.annotations.NullMarked;
