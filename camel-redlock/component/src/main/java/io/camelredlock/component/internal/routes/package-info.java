// SPDX-License-Identifier: Apache-2.0
/**
 * Everything that knows Camel's internals or works around a Camel fault. Each class names the Camel release that makes
 * it unnecessary.
 */
@NullMarked
package io.camelredlock.component.internal.routes;

import org.jspecify.annotations.NullMarked;
