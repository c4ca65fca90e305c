// SPDX-License-Identifier: Apache-2.0
/** Reads what Camel does not offer through its API, for the packages of several features. */
@NullMarked
package io.camelredlock.component.internal.support.camel;

import org.jspecify.annotations.NullMarked;
