// SPDX-License-Identifier: Apache-2.0
/** Spreads namespaces over the members, and creates one route per partition. The elections alone decide who leads. */
@NullMarked
package io.camelredlock.component.internal.cluster.balance;

import org.jspecify.annotations.NullMarked;
