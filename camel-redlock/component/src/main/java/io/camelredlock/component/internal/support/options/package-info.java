// SPDX-License-Identifier: Apache-2.0
/** Reads options from properties, environment variables, URIs and beans, and checks them. */
@NullMarked
package io.camelredlock.component.internal.support.options;

import org.jspecify.annotations.NullMarked;
