// SPDX-License-Identifier: Apache-2.0
/** Creates and configures our public beans from properties, so it stands above them. */
@NullMarked
package io.camelredlock.component.internal.setup;

import org.jspecify.annotations.NullMarked;
