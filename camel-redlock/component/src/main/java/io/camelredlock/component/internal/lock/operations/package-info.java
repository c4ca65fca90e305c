// SPDX-License-Identifier: Apache-2.0
/** The operations of the endpoint and the policy: acquire, extend, release and hand over. */
@NullMarked
package io.camelredlock.component.internal.lock.operations;

import org.jspecify.annotations.NullMarked;
