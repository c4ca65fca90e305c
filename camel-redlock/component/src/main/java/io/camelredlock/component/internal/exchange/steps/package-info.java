// SPDX-License-Identifier: Apache-2.0
/** The wrappers around the steps of a route: {@code GuardedStep} around each, and more for Errors and some patterns. */
@NullMarked
package io.camelredlock.component.internal.exchange.steps;

import org.jspecify.annotations.NullMarked;
