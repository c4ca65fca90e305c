// SPDX-License-Identifier: Apache-2.0
/**
 * Starts the consumers of {@code master:} routes in their term, and again after a failure. Start at {@code
 * MasterConsumerStarter}.
 */
@NullMarked
package io.camelredlock.component.internal.master;

import org.jspecify.annotations.NullMarked;
