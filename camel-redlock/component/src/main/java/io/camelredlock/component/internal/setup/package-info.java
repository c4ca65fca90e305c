// SPDX-License-Identifier: Apache-2.0
/**
 * Creates and configures our public beans from properties. Those use all wings, so this package stands above them.
 */
@NullMarked
package io.camelredlock.component.internal.setup;

import org.jspecify.annotations.NullMarked;
