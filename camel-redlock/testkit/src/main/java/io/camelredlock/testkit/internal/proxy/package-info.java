// SPDX-License-Identifier: Apache-2.0
/** The event loop of the fault proxy. */
@NullMarked
package io.camelredlock.testkit.internal.proxy;

import org.jspecify.annotations.NullMarked;
