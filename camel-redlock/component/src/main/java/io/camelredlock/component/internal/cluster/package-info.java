// SPDX-License-Identifier: Apache-2.0
/**
 * The wing of leader election. It uses {@code support} and {@code admin}.
 *
 * <pre>
 * balance   spreads namespaces over the members
 * drain     lets a leader's routes finish their work
 * fitness   notices a leader whose routes fail or hang
 * master    runs the consumers of master: routes
 * leader    runs the election of one namespace
 * events    feeds the routes from redlock:
 * service   starts and stops all elections
 * operate   carries out an operator's actions
 * </pre>
 */
@NullMarked
package io.camelredlock.component.internal.cluster;

import org.jspecify.annotations.NullMarked;
