// SPDX-License-Identifier: Apache-2.0
/**
 * The wing that reports to operators. The features feed it, so it uses only {@code support}.
 *
 * <pre>
 * findings   warns at the start of routes that can lose, repeat or hold up work
 * monitor    shows an engine through health, MBeans, meters and events
 * </pre>
 */
@NullMarked
package io.camelredlock.component.internal.admin;

import org.jspecify.annotations.NullMarked;
