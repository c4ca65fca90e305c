// SPDX-License-Identifier: Apache-2.0
/**
 * The lowest wing serves all features, and uses no other wing.
 *
 * <pre>
 * options   reads and checks the settings
 * camel     reads what Camel's API does not offer
 * engine    runs an engine on Camel's threads
 * routes    reads the consumer and the steps of each route, once
 * </pre>
 */
@NullMarked
package io.camelredlock.component.internal.support;

import org.jspecify.annotations.NullMarked;
